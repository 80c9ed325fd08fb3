import { describe, expect, it } from 'vitest';
import { formatFaultCounts } from '../../../reports/text/fault-count.ts';
import { nodesOfFault } from '../../index.ts';
import type { Fault } from '../../index.ts';
import { formatFault, formatFired } from './fault.ts';

const link = { from: 'a', to: 'b' };

describe('formatFault', () => {
  it.each<[Fault, string, string[]]>([
    [{ kind: 'isolate', node: 'a' }, 'isolate a', ['a']],
    [
      { kind: 'isolate', node: 'a', clients: true, for: 8_000_000 },
      'isolate a (from clients too) for 8 s',
      ['a'],
    ],
    [{ kind: 'partition', groups: [['a', 'b'], ['c']] }, 'partition a b | c', ['a', 'b', 'c']],
    [
      { kind: 'isolate', node: 'a', when: { on: 'send', n: 3, message: 'append' }, for: 8_000_000 },
      'isolate a right after its 3rd send of append from then on for 8 s',
      ['a'],
    ],
    [
      { kind: 'partition', groups: [['a'], ['b']], oneWay: true, for: 500_000 },
      'partition a | b, one way: only the first sends for 500 ms',
      ['a', 'b'],
    ],
    [{ kind: 'cut', link }, 'cut a → b', ['a', 'b']],
    [{ kind: 'flap', target: 'a', up: 2_000_000, down: 1_000_000 }, 'flap a: 1 s down, 2 s up', ['a']],
    [
      { kind: 'flap', target: link, up: 1, down: 1, for: 60_000_000 },
      'flap a → b: 1 µs down, 1 µs up for 1 min',
      ['a', 'b'],
    ],
    [{ kind: 'heal', target: 'all' }, 'heal everything', []],
    [{ kind: 'heal', target: link }, 'heal a → b', ['a', 'b']],
    [{ kind: 'slow', target: 'a', latency: [1_000, 2_000] }, 'slow a to 1 ms to 2 ms', ['a']],
    [{ kind: 'lossy', target: link, loss: 0.3 }, 'lose 30 % on a → b', ['a', 'b']],
    [{ kind: 'duplicate', target: 'a', rate: 0.05, for: 1_000 }, 'duplicate 5 % on a for 1 ms', ['a']],
    [{ kind: 'clog', link, for: 1_000_000 }, 'clog a → b for 1 s', ['a', 'b']],
    [{ kind: 'crash', node: '@leader' }, 'crash @leader', ['@leader']],
    [{ kind: 'crash', node: 'a', for: 8_000_000 }, 'crash a, back after 8 s', ['a']],
    [{ kind: 'crash', node: 'a', signal: 'SIGTERM' }, 'send SIGTERM to a', ['a']],
    [{ kind: 'crash', node: 'a', when: { on: 'save', n: 1 } }, 'crash a as it starts its next save', ['a']],
    [
      { kind: 'crash', node: 'a', when: { on: 'saved', n: 3 } },
      'crash a as its 3rd save from then on becomes durable',
      ['a'],
    ],
    [
      { kind: 'crash', node: 'a', when: { on: 'save', n: 12 } },
      'crash a as it starts its 12th save from then on',
      ['a'],
    ],
    [
      { kind: 'crash', node: 'a', when: { on: 'save', n: 21 } },
      'crash a as it starts its 21st save from then on',
      ['a'],
    ],
    [{ kind: 'crash', node: 'a', when: { on: 'send', n: 1 } }, 'crash a right after its next send', ['a']],
    [
      { kind: 'crash', node: 'a', when: { on: 'send', n: 2, message: 'vote' }, for: 1_000_000 },
      'crash a right after its 2nd send of vote from then on, back after 1 s',
      ['a'],
    ],
    [{ kind: 'restart', node: 'a' }, 'restart a', ['a']],
    [{ kind: 'start', node: 'a' }, 'start a', ['a']],
    [{ kind: 'pause', node: 'a', for: 2_000_000 }, 'pause a for 2 s', ['a']],
    [{ kind: 'pause', node: 'a', for: 2_000_000, clock: 'stopped' }, 'suspend a for 2 s', ['a']],
    [{ kind: 'drift', node: 'a', ppm: -300 }, 'let the clock of a run 300 ppm too slow', ['a']],
    [{ kind: 'drift', node: 'a', ppm: 300 }, 'let the clock of a run 300 ppm too fast', ['a']],
    [{ kind: 'diskSlow', node: 'a', latency: [5_000, 5_000] }, 'slow the disk of a to 5 ms', ['a']],
    [{ kind: 'diskFull', node: 'a', for: 1_000_000 }, 'fill the disk of a for 1 s', ['a']],
    [{ kind: 'diskWipe', node: 'a', for: 1_000_000 }, 'wipe the disk of a, back after 1 s', ['a']],
    [{ kind: 'diskCorrupt', node: 'a', for: 1_000_000 }, 'corrupt the disk of a, back after 1 s', ['a']],
  ])('describes the fault %j as "%s"', (fault, words, nodes) => {
    expect(formatFault(fault)).toBe(words);
    expect(nodesOfFault(fault)).toEqual(nodes);
  });
});

describe('the summary of fault counts', () => {
  it('lists all kinds in table order with their nouns, and unknown kinds last by name', () => {
    expect(formatFaultCounts({ zap: 3, suspend: 1, crash: 1, partition: 2, ask: 1, isolate: 0 })).toEqual([
      '2 partitions',
      '1 crash',
      '1 suspended machine',
      '1 ask',
      '3 zap',
    ]);
    expect(formatFaultCounts({})).toEqual([]);
  });
});

it.each([
  [{ signal: 'SIGKILL', stays: 'down' }, 'send SIGKILL to a', ', which stays down', ', which stays down'],
  [
    { signal: 'SIGKILL', stays: 'down', for: 1000 },
    'send SIGKILL to a',
    ', back after 1 ms',
    ', back after 1 ms',
  ],
  [
    { when: { on: 'save', of: 'change', n: 113 } },
    'crash a',
    ' right after its 113th change to a file from then on',
    '',
  ],
  [
    { when: { on: 'send', n: 1, phase: 'commit', statement: 'x' } },
    'crash a',
    ' at its next COMMIT "x"',
    ' at a COMMIT "x"',
  ],
] as const)('describes a crash with %j as planned and as injected', (fields, start, planned, fired) => {
  const fault = { kind: 'crash', node: 'a', ...fields } as const;
  expect(formatFault(fault)).toBe(start + planned);
  expect(formatFired(fault)).toBe(start + fired);
});
