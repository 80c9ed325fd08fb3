import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { ManualClock } from '../../testing/manual-clock.ts';
import { KeepAlive, nodeKeepAlive } from './keep-alive.ts';

it.each<[number, Record<number, 'segment' | 'progress' | 'write' | 'ack' | 'stop'>, string]>([
  [0, {}, 'probe@100, probe@110, timeout@120'],
  [0, { 30: 'segment' }, 'probe@130, probe@140, timeout@150'],
  [0, { 105: 'segment' }, 'probe@100, probe@205, probe@215, timeout@225'],
  [0, { 105: 'stop' }, 'probe@100'],
  [0, { 30: 'write' }, ''],
  [0, { 30: 'write', 150: 'ack' }, 'probe@250, probe@260, timeout@270'],
  [130, {}, 'probe@100, probe@110, probe@120, timeout@130'],
  [20, {}, 'probe@100, timeout@110'],
  [20, { 30: 'write', 40: 'write' }, 'timeout@50'],
  // A peer with a zero window responds, but acknowledges nothing.
  [20, { 30: 'write', 40: 'segment' }, 'timeout@50'],
  [20, { 30: 'write', 40: 'progress' }, 'timeout@60'],
  [250, { 30: 'write' }, 'timeout@280'],
  [120, { 1: 'write', 2: 'ack' }, 'probe@102, probe@112, timeout@122'],
])('follows tcp(7) with a user timeout of %i ms and the events %j', (userTimeout, events, expected) => {
  const clock = new ManualClock();
  const connection = Object.assign(clock, {
    queued: 0,
    probe: () => clock.log('probe'),
    timedOut: () => clock.log('timeout'),
  });
  const keepAlive = new KeepAlive(connection, {
    idle: 100 * MILLISECOND,
    interval: 10 * MILLISECOND,
    count: 2,
    userTimeout: userTimeout * MILLISECOND,
  });
  for (const [ms, event] of Object.entries(events))
    clock.after(Number(ms) * MILLISECOND, () => {
      if (event === 'stop') keepAlive.stop();
      else if (event === 'write') keepAlive.beforeWrite();
      else if (event === 'progress') keepAlive.onProgress();
      else keepAlive.onSegment();
      if (event !== 'segment' && event !== 'progress') connection.queued = Number(event === 'write');
    });
  expect(clock.run(1000)).toBe(expected);
});

it('keeps the defaults of Linux for a delay below one second', () => {
  expect([0, 1].map(nodeKeepAlive)).toEqual([
    { idle: 7200 * SECOND, interval: 75 * SECOND, count: 9, userTimeout: 0 },
    { idle: SECOND, interval: SECOND, count: 10, userTimeout: 0 },
  ]);
});
