import assert from 'node:assert/strict';
import { createClock, createPageTime, followHead, JITTER } from '../../../static/js/store/clock.js';
import { test } from '../suite.js';

test('the clock continues without a jump when its rate changes', () => {
  const clock = createClock(1000, 1, 50);
  assert.equal(clock.at(50), 1000);
  assert.equal(clock.at(60), 11000);
  clock.setRate(0.5, 60);
  assert.equal(clock.at(60), 11000);
  assert.equal(clock.at(70), 16000);
  assert.equal(clock.rate(), 0.5);
});

test('the clock does not run backward for a time before its start', () => {
  const clock = createClock(1000, 1, 50);
  assert.equal(clock.at(20), 1000);
});

test('follows a bursty head smoothly and with little lag', () => {
  const rate = 0.1;
  let p = 0;
  let head = 0;
  /** @type {number[]} */
  const paces = [];
  for (let now = 0; now < 6000; now += 16) {
    if (Math.floor(now / 40) !== Math.floor((now - 16) / 40)) head = Math.floor(now / 40) * 40 * rate * 1000;
    const next = followHead(p, head, rate, 16);
    if (now > 3000) paces.push((next - p) / 16 / (rate * 1000));
    p = next;
  }
  assert.ok(Math.min(...paces) > 0.85 && Math.max(...paces) < 1.15, `${Math.min(...paces)} to ${Math.max(...paces)}`);
  const behind = (head - p) / (rate * 1000);
  assert.ok(behind > 0 && behind < 2 * JITTER, `${behind} ms behind`);
});

test('never overtakes the head or moves backward', () => {
  assert.equal(followHead(500, 500, 1, 16), 500);
  assert.equal(followHead(490, 500, 1, 16, 0), 500);
  assert.equal(followHead(600, 500, 1, 16), 600);
});

test('catches up from far behind within two seconds', () => {
  const rate = 1;
  let p = 0;
  const head = 60_000_000;
  let elapsed = 0;
  while (head - p > 200 * 1000 && elapsed < 10_000) {
    p = followHead(p, head, rate, 16);
    elapsed += 16;
  }
  assert.ok(elapsed < 2000, `${elapsed} ms`);
});

test('page time stops while the page is hidden and resumes without a gap', () => {
  const time = createPageTime();
  assert.equal(time.at(100), 100);
  time.pause(120);
  time.pause(150);
  assert.equal(time.at(500), 120);
  assert.equal(time.resume(620), 500);
  assert.equal(time.at(630), 130);
  assert.equal(time.resume(640), 0);
  time.pause(640);
  assert.equal(time.resume(650), 10);
  assert.equal(time.at(651), 141);
});
