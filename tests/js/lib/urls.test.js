import assert from 'node:assert/strict';
import { framingObstacle, sharedBaseUrl, sharedPageUrl, urlOf } from '../../../static/js/lib/urls.js';
import { test } from '../suite.js';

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

test("only a catalog's URL has the version that the server wrote into the page", () => {
  setLocation({ base: '/raft', catalogs: '?v=1f' }, 'https://school.example/raft/');
  for (const path of ['/static/words/zh.json', '/api/phrases/en.json']) assert.equal(urlOf(path), `/raft${path}?v=1f`);
  assert.equal(urlOf('/api/demo.json'), '/raft/api/demo.json');
});

test('on a static site, pages are folders and the rest is in the assets folder', () => {
  setLocation({ base: '/raft/zh', assets: '/raft/assets/1', site: 'engine' }, 'https://school.example/raft/zh/');
  const urls = {
    '': '/raft/zh',
    '/': '/raft/zh/',
    '/#lessons': '/raft/zh/#lessons',
    '/docs/': '/raft/zh/docs/',
    '/sandbox?next=/api/#a': '/raft/zh/sandbox/?next=/api/#a',
    '/api/demo.json': '/raft/assets/1/api/demo.json',
  };
  for (const [path, url] of Object.entries(urls)) assert.equal(urlOf(path), url);
});

test('only an HTTPS server with a public address can be framed by any site', () => {
  const obstacles = {
    'http://raft.example': 'http',
    'http://192.168.1.20:5000': 'http',
    'https://192.168.1.20': 'private',
    'https://10.0.0.7/raft': 'private',
    'https://172.31.0.1': 'private',
    'https://[fd00::1]': 'private',
    'https://lectern.local': 'private',
    'https://172.32.0.1': null,
    'https://10.raft.example': null,
    'https://school.example/raft': null,
  };
  for (const [url, obstacle] of Object.entries(obstacles)) assert.equal(framingObstacle(url), obstacle, url);
});
