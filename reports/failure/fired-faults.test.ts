import { expect, it } from 'vitest';
import { formatFired } from '../../sim/format/text/fault.ts';
import type { ArmableFault, TraceEvent } from '../../sim/index.ts';
import { inject, timer, traceOf } from '../testing/trace-events.ts';
import { firingOf } from './fired-faults.ts';

const when = { on: 'send', n: 1, message: 'data' } as const;
const CRASH = { kind: 'crash', node: 'a' } as const;
const AT_COMMIT = { ...CRASH, when: { on: 'send', n: 1, phase: 'commit' } } as const;

it.each<[ArmableFault, number | null]>([
  [{ ...CRASH, when }, 4],
  [{ ...CRASH, when, signal: 'SIGTERM' }, 5],
  [AT_COMMIT, 6],
  [{ ...CRASH, when, signal: 'SIGKILL' }, null],
  [{ ...CRASH, when: { on: 'save', n: 1 }, signal: 'SIGTERM' }, null],
  [{ ...CRASH, when: { ...when, message: 'vote' } }, null],
  [{ kind: 'isolate', node: 'a', when }, null],
  [CRASH, null],
])('finds that %j fires in event %s', (fault, n) => {
  const events = traceOf([
    inject({ kind: 'heal', target: 'all' }),
    timer('a', { down: 'a' }),
    inject(fault),
    { ...timer('b', { down: 'b' }, { fired: CRASH }), timer: 'SIGTERM' },
    timer('a', { note: 'x' }, { down: 'a' }),
    { ...timer('a'), timer: 'SIGTERM' },
    timer('a', { note: 'x' }, { fired: AT_COMMIT }),
  ]);
  expect(firingOf(events[2] as TraceEvent, events)).toEqual(
    n === null ? undefined : { n, at: n, words: formatFired(fault) },
  );
});
