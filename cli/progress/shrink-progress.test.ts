import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { SECOND } from '../../sim/index.ts';
import type { TimedFault, Violation } from '../../sim/index.ts';
import { Sandbox } from '../testing/sandbox.ts';
import { shrinkProgress } from './shrink-progress.ts';

const violation: Violation = {
  property: 'single-leader',
  atMicros: 9 * SECOND,
  event: 70,
  node: 'ctrl1',
  others: [],
  message: 'Term 2 has two leaders.',
  expected: 'one',
  seen: 'two',
};

const ISOLATE: TimedFault = { at: 2 * SECOND, fault: { kind: 'isolate', node: 'ctrl1', for: 3 * SECOND } };
const CRASH: TimedFault = {
  at: 4 * SECOND,
  after: { state: 'elected' },
  fault: { kind: 'crash', node: '@actor', for: SECOND },
};

/** Returns what a terminal receives while the smallest run has these faults at these real times, in milliseconds. */
function shown(states: readonly (readonly [number, readonly TimedFault[]])[], isTerminal = true): string {
  const stream = Object.assign(new PassThrough(), { isTTY: isTerminal, columns: 80 });
  const sandbox = new Sandbox();
  sandbox.remove();
  let now = 0;
  const stderr = { isTerminal, stream, write: (text: string) => void stream.write(text) };
  const progress = shrinkProgress({ quiet: false }, { ...sandbox.host(), stderr, clock: () => now });
  const requests = [1, 10].map((at) => ({ at: at * SECOND, node: 'client1', body: 'get' }));
  for (const [ms, faults] of states) {
    now = ms;
    progress.update({ best: { plan: { faults, requests }, nodes: 3, violation }, attempts: 7, share: 0.1 });
  }
  progress.end();
  return (stream.read(stream.readableLength) as Buffer | null)?.toString() ?? '';
}

it('lists the first small failure once, and then continues the bar', () => {
  const text = shown([
    [4000, Array.from({ length: 6 }, () => ISOLATE)],
    [5000, [ISOLATE, CRASH]],
    [6000, [ISOLATE]],
  ]);

  expect(text.match(/Smallest failure[^]*?\n\n/g)).toEqual([
    `Smallest failure so far, with 2 faults, 3 nodes and 1 request:
  0:02.000000  isolate ctrl1 for 3 s
  0:04.000000  after the state 'elected': crash @actor, back after 1 s
  0:09.000000  single-leader is violated: Term 2 has two leaders.

`,
  ]);
  expect(text.split('\n\n').at(-1)).toContain('shrunk to 2 faults, 3 nodes');
});

it('lists nothing if the search ends at once', () => {
  expect(shown([[1000, [ISOLATE]]])).not.toContain('Smallest failure');
});

it('writes nothing to a pipe', () => {
  expect(shown([[5000, [ISOLATE]]], false)).toBe('');
});
