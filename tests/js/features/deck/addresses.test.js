import assert from 'node:assert/strict';
import { addressesOn, findWrittenAddresses, parseAddress } from '../../../../static/js/features/deck/addresses.js';
import { test } from '../../suite.js';

const isOffered = (id) => ['election', 'leader-crash', 'paxos', 'paxos-gaps'].includes(id);

test('an address is recognized on any host, and under any prefix', () => {
  for (const [address, kind, id] of [
    ['https://raft.example/lesson/election?step=2', 'lesson', 'election'],
    ['https://ann.example/raft/zh/lesson/election/', 'lesson', 'election'],
    ['localhost:5000/embed?lesson=paxos', 'lesson', 'paxos'],
    ['http://127.0.0.1:5000/embed?published=1#lesson=1.2.ab', 'published'],
    ['https://raft.example/published%23lesson=1.2.ab', 'published'],
    ['https://raft.example/run/#s=ab', 'run'],
    ['raft.example/sandbox?nodes=5', 'sandbox'],
    ['https://raft.example/room/abc', 'room'],
    ['https://raft.example/lesson/election/sheet'],
    ['https://raft.example/paper.pdf'],
    ['https://run'],
    ['javascript:/lesson/election'],
    ['and/or/run'],
  ]) {
    const target = parseAddress(address);
    assert.deepEqual([target?.kind, target?.id], [kind, id], address);
  }
});

test('a written address is read in full, wherever it wraps', () => {
  const address = 'https://raft.example/lesson/leader-crash?step=4&event=12';
  const start = 'https://raft.example'.length;
  // A number that is cut in two looks like one that a slide's number follows.
  for (let cut = start; cut < address.length - 1; cut += 1) {
    const text = `See ${address.slice(0, cut)}\n${address.slice(cut)} for more`;
    assert.deepEqual(findWrittenAddresses(text, isOffered), [address], text);
  }
});

test('a written address ends before the words around it', () => {
  for (const [text, address] of [
    ['(raft.example/lesson/election).', 'raft.example/lesson/election'],
    ['Demo:https://raft.example/lesson/election\nx=1 is lost', 'https://raft.example/lesson/election'],
    ['演示：raft.example/lesson/election，然后讨论', 'raft.example/lesson/election'],
    ['raft.example/lesson/election?step=4\n12', 'raft.example/lesson/election?step=4'],
    ['Seen raft.example/lesson/election?\nNext', 'raft.example/lesson/election'],
    ['raft.example/lesson/paxos\n- gaps', 'raft.example/lesson/paxos'],
    ['raft.example/lesson/paxos\n-gaps', 'raft.example/lesson/paxos-gaps'],
  ]) {
    assert.deepEqual(findWrittenAddresses(text, isOffered), [address], text);
  }
});

test('a written address counts beside other links, unless it is the text of one', () => {
  const link = 'https://raft.example/lesson/election?step=4';
  const page = {
    text: 'raft.example/lesson/election and raft.example/lesson/paxos',
    links: [{ url: link }, { url: link }, { url: 'https://raft.example/paper.pdf' }],
  };
  assert.deepEqual(addressesOn(page, isOffered), [
    { address: link, isWritten: false },
    { address: 'raft.example/lesson/paxos', isWritten: true },
  ]);
});
