import assert from 'node:assert/strict';
import test from 'node:test';
import { sharedBaseUrl, sharedPageUrl, urlOf } from '../../../static/js/lib/urls.js';

/** @param {Record<string, string>} dataset @param {string} href */
function setLocation(dataset, href) {
  const { origin, hostname } = new URL(href);
  Object.assign(globalThis, { document: { documentElement: { dataset } }, location: { origin, hostname, href } });
}

test("shared links use the server's externally reachable URL", () => {
  const shared = 'http://192.168.1.20:5000';
  setLocation({ shared }, 'http://127.0.0.1:5000/lesson/election');
  assert.deepEqual([sharedBaseUrl(), sharedPageUrl(), urlOf('/edit')], [shared, `${shared}/lesson/election`, '/edit']);
  setLocation({ shared, base: '/raft' }, 'http://localhost:5000/raft/');
  assert.deepEqual([sharedBaseUrl(), urlOf('/edit')], [`${shared}/raft`, '/raft/edit']);
  setLocation({ shared, base: '/raft' }, 'https://school.example/raft/');
  assert.deepEqual([sharedBaseUrl(), sharedPageUrl()], ['https://school.example/raft', 'https://school.example/raft/']);
  setLocation({}, 'http://127.0.0.1:5000/');
  assert.equal(sharedBaseUrl(), 'http://127.0.0.1:5000');
});
