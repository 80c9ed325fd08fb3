import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { NodeRecord } from './node-record.ts';

function started() {
  const node = new NodeRecord(0, [10, 20], 100);
  node.start();
  return node;
}

it.each([
  [9, false],
  [10, true],
  [20, true],
  [21, false],
])('checks a save of %i µs against the latency', (took, isValid) => {
  const node = started();
  node.beginSave(100);
  expect(node.endSave(100 + took) === null).toBe(isValid);
  expect([0, 1].map((later) => node.wasJustUnblocked(100 + took + later))).toEqual([true, false]);
  expect(node.endSave(200)).toBe('no save is in progress');
  node.stop(200);
  expect(node.endSave(200)).toBe('the node is down');
});

it.each([
  [105, '15 to 25'],
  [900, '60 to 90'],
])('shortens a slow save when the disk is healed at %i µs', (at, range) => {
  const node = started();
  node.slowDisk([60, 70]);
  node.slowDisk([50, 90]);
  node.beginSave(100);
  node.resetDiskLatency();
  node.refreshSave(at);
  expect(node.endSave(1000)).toBe(`it took 900 µs, not ${range}`);
});

it.each([1, -1])('allows the largest drift since the last check, and 2 µs for rounding (sign %i)', (sign) => {
  const node = started();
  let [now, local] = [0, 777];
  const accepts = (error: number) => node.checkClock((now += 1e6), (local += 1e6 + sign * error)) === null;
  expect(node.checkClock(now, local)).toBeNull();
  expect([103, 102].map(accepts)).toEqual([false, true]);
  node.setDrift(-500);
  expect([502, 502, 503].map(accepts)).toEqual([true, true, false]);
  node.heal(now);
  expect(node.wasJustUnblocked(now)).toBe(false);
  expect([502, 103].map(accepts)).toEqual([true, false]);
});

it('expects a clock to advance exactly while it is not suspended', async () => {
  const actions = fc.tuple(
    fc.constantFrom('suspend', 'pause', 'heal', 'check'),
    fc.integer({ min: 1, max: 5 }),
  );
  await fc.assert(
    fc.property(fc.array(actions, { minLength: 10 }), (steps) => {
      const node = started();
      let [now, local, stoppedUntil] = [0, 0, 0];
      node.checkClock(0, 0);
      for (const [action, length] of steps) {
        if (action === 'check') expect(node.checkClock(now, local)).toBeNull();
        else if (action === 'heal') {
          node.heal(now);
          stoppedUntil = now;
        } else node.pause(now, now + 10 * length, action === 'suspend');
        if (action === 'suspend') stoppedUntil = Math.max(stoppedUntil, now + 10 * length);
        if (now >= stoppedUntil) local += 10;
        now += 10;
      }
    }),
    { seed: 1 },
  );
});

it.each([
  ['was waiting when that save began', 100, 110, true],
  ['arrived during that save', 101, 110, false],
  ['is handled after that save has ended', 100, 111, false],
])('lets a save share the previous one or not, if its input %s', (_what, inputSince, at, isValid) => {
  const node = started();
  node.beginSave(100);
  node.endSave(110, true);
  node.inputSince = inputSince;
  node.beginSave(at);
  expect(node.endSave(at, true) === null).toBe(isValid);
});
