import assert from 'node:assert/strict';
import test from 'node:test';
import { sharedHome, sharedPage, urlOf } from '../../../static/js/lib/urls.js';

/** @param {Record<string, string>} dataset @param {string} href */
function at(dataset, href) {
  const { origin, hostname } = new URL(href);
  Object.assign(globalThis, { document: { documentElement: { dataset } }, location: { origin, hostname, href } });
}

test("shared links use the server's externally reachable URL", () => {
  const shared = 'http://192.168.1.20:5000';
  at({ shared }, 'http://127.0.0.1:5000/lesson/election');
  assert.deepEqual([sharedHome(), sharedPage(), urlOf('/edit')], [shared, `${shared}/lesson/election`, '/edit']);
  at({ shared, base: '/raft' }, 'http://localhost:5000/raft/');
  assert.deepEqual([sharedHome(), urlOf('/edit')], [`${shared}/raft`, '/raft/edit']);
  at({ shared, base: '/raft' }, 'https://school.example/raft/');
  assert.deepEqual([sharedHome(), sharedPage()], ['https://school.example/raft', 'https://school.example/raft/']);
  at({}, 'http://127.0.0.1:5000/');
  assert.equal(sharedHome(), 'http://127.0.0.1:5000');
});
