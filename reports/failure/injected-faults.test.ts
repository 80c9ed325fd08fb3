import { expect, it } from 'vitest';
import type { Fault } from '../../sim/index.ts';
import { inject, timer, traceOf } from '../testing/trace-events.ts';
import { delays, injectedFaults, silences } from './injected-faults.ts';

const link = { from: 'a', to: 'b' };

it.each<[Fault, string, string]>([
  [{ kind: 'clog', link, for: 1 }, 'ab', 'ab'],
  [{ kind: 'slow', target: link, latency: [1, 2] }, 'ab', 'ab'],
  [{ kind: 'cut', link }, '', 'ab'],
  [{ kind: 'lossy', target: link, loss: 0.5 }, '', 'ab'],
  [{ kind: 'duplicate', target: link, rate: 0.5 }, '', ''],
  [{ kind: 'isolate', node: 'a' }, '', 'ab ba ac'],
  [{ kind: 'pause', node: 'b', for: 1 }, 'ab cb', 'ab ba cb'],
  [{ kind: 'crash', node: 'b' }, '', 'ba'],
])('knows that %j delays the links %j, and silences %j', (fault, ...expected) => {
  const links = ['aa', 'ab', 'ba', 'ac', 'cb'];
  expect(
    [delays, silences].map((affects) => links.filter(([from, to]) => affects(fault, from, to)).join(' ')),
  ).toEqual(expected);
});

it('lists the periods of the faults that were not skipped', () => {
  const events = traceOf([
    timer('a'),
    inject({ kind: 'cut', link }, { note: 'x' }, { skipped: 'no effect' }),
    inject({ kind: 'cut', link }),
    inject({ kind: 'cut', link, for: 5 }),
    inject({ kind: 'isolate', node: 'a', only: 'connection' }),
  ]);
  expect(injectedFaults(events).map(({ from, until }) => `${from}-${until}`)).toEqual([
    '2-Infinity',
    '3-8',
    '4-4',
  ]);
});

it('counts a pause within a callback from the reading that begins it, and omits one that never begins', () => {
  const pause = (n: number): Fault => ({ kind: 'pause', node: 'a', for: 5, when: { on: 'clock', n } });
  const events = traceOf([inject(pause(1)), inject(pause(2)), timer('a', { fired: pause(1), where: '' })]);
  expect(injectedFaults(events).map(({ from, until }) => `${from}-${until}`)).toEqual(['2-7']);
});
