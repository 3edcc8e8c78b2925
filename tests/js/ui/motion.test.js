import assert from 'node:assert/strict';

import { moveAlong, moveTo } from '../../../static/js/ui/motion.js';
import { test } from '../suite.js';

/** @returns {any} A fake element that records its animations and transform. */
function element() {
  /** @type {any[]} */
  const made = [];
  /** @type {any} */
  const style = {
    setProperty(/** @type {string} */ name, /** @type {string} */ value) {
      style[name] = value;
    },
  };
  return {
    made,
    style,
    isConnected: true,
    animate(/** @type {any} */ frames, /** @type {any} */ timing) {
      /** @type {any} */
      const animation = { frames, timing, set: 0, over: false, stands: false, at: 0 };
      Object.assign(animation, { pause: () => (animation.stands = true), cancel: () => (animation.over = true) });
      Object.defineProperty(animation, 'currentTime', {
        set(at) {
          animation.at = at;
          animation.set += 1;
        },
      });
      made.push(animation);
      return animation;
    },
  };
}

test('moveAlong reuses one paused animation and only sets its progress', () => {
  const one = element();
  for (const share of [0, 0.25, 0.25, 0.5, 2, -1]) moveAlong(one, 'translateX(0px)', 'translateX(80px)', share);
  assert.equal(one.made.length, 1);
  const [way] = one.made;
  assert.deepEqual(way.frames, [{ transform: 'translateX(0px)' }, { transform: 'translateX(80px)' }]);
  assert.equal(way.stands, true);
  assert.equal(way.set, 5, 'repeated progress is written once');
  assert.equal(way.at, 0, 'progress is clamped');
});

test('a new path cancels the previous animation', () => {
  const one = element();
  moveAlong(one, 'translateX(0px)', 'translateX(80px)', 0.5);
  moveAlong(one, 'translateX(0px)', 'translateX(90px)', 0.5);
  assert.equal(one.made.length, 2);
  assert.deepEqual(
    one.made.map((/** @type {any} */ each) => each.over),
    [true, false],
  );
  assert.equal(one.made[1].at, 500);
});

test('moveTo cancels the animation', () => {
  const one = element();
  moveAlong(one, 'translateX(0px)', 'translateX(80px)', 0.5);
  moveTo(one, 'translateX(3px)');
  assert.equal(one.made[0].over, true);
  assert.equal(one.style.transform, 'translateX(3px)');
  moveAlong(one, 'translateX(0px)', 'translateX(80px)', 0.5);
  assert.equal(one.made.length, 2);
});

test('starting an animation cancels those of detached elements', () => {
  const [one, other, staying] = [element(), element(), element()];
  for (const each of [one, staying]) moveAlong(each, 'translateX(0px)', 'translateX(80px)', 0.5);
  one.isConnected = false;
  moveAlong(other, 'translateX(0px)', 'translateX(80px)', 0.5);
  assert.deepEqual(
    [one, staying, other].map(({ made }) => made[0].over),
    [true, false, false],
  );
});
