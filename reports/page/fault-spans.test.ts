import { expect, it } from 'vitest';
import type { Fault } from '../../sim/index.ts';
import { FaultSpans } from './fault-spans.ts';

type Event = readonly [t: number, e: string, fields?: object];

const inject = (t: number, fault: Fault, ...effects: object[]): Event => [t, 'fault', { fault, effects }];
const when = { on: 'send', n: 1 } as const;
const down = { down: 'a', reason: null };

/** The spans of a run that ends at time 100, each as `label from-until nodes`. */
function spansOf(events: readonly Event[]): string[] {
  const spans = new FaultSpans();
  for (const [at, [t, e, fields]] of [...events, [100, 'timer'] as Event].entries())
    spans.add({ n: at + 1, t, e, ...fields });
  return spans
    .finish((name) => ['a', 'b', 'c'].indexOf(name))
    .map(({ label, from, until, nodes }) => `${label} ${from}-${until} ${nodes.join()}`);
}

it.each<[string, readonly Event[], readonly string[]]>([
  [
    'a fault lasts for its duration',
    [inject(1, { kind: 'isolate', node: 'b', for: 5 })],
    ['isolation 1-6 1'],
  ],
  ['or until the run ends', [inject(1, { kind: 'diskFull', node: 'a' })], ['full disk 1-100 0']],
  ['or until recovery', [inject(1, { kind: 'pause', node: 'a', for: 50 }), [9, 'recovery']], ['pause 1-9 0']],
  [
    'a crash lasts until the node starts, and a restart is no fault',
    [
      inject(1, { kind: 'crash', node: 'a' }, down),
      inject(7, { kind: 'restart', node: 'a' }),
      [7, 'start', { node: 'a' }],
    ],
    ['crash 1-7 0'],
  ],
  [
    'healing a node ends the faults that have no other links',
    [
      inject(1, { kind: 'partition', groups: [['a'], ['b', 'c']] }),
      inject(2, { kind: 'cut', link: { from: 'b', to: 'a' } }),
      inject(3, { kind: 'isolate', node: 'c' }),
      inject(8, { kind: 'heal', target: 'a' }),
      inject(9, { kind: 'heal', target: 'all' }),
    ],
    ['partition 1-8 0,1,2', 'cut link 2-8 1,0', 'isolation 3-9 2'],
  ],
  [
    'an armed fault starts when it triggers',
    [
      inject(1, { kind: 'crash', node: 'a', when, for: 2 }),
      inject(1, { kind: 'isolate', node: 'b', when, for: 4 }),
      [10, 'deliver', { effects: [down] }],
      [12, 'start', { node: 'a' }],
      [20, 'timer', { effects: [{ isolated: 'b' }] }],
    ],
    ['crash 10-12 0', 'isolation 20-24 1'],
  ],
  [
    'a fault that is skipped or never triggers has no span',
    [
      inject(1, { kind: 'crash', node: 'a', when }),
      inject(2, { kind: 'crash', node: 'b' }, { skipped: 'no effect' }),
    ],
    [],
  ],
  [
    'a signal and an upgrade take no time',
    [
      inject(1, { kind: 'crash', node: 'a', signal: 'SIGTERM' }),
      inject(2, { kind: 'restart', node: 'b', version: 'next' }),
    ],
    ['SIGTERM 1-1 0', 'upgrade 2-2 1'],
  ],
  [
    'an armed signal starts when it arrives, and lasts while its program is dead',
    [
      inject(1, { kind: 'crash', node: 'a', signal: 'SIGKILL', when }),
      [5, 'timer', { node: 'a', timer: 'SIGKILL', effects: [{ note: { kind: 'end', signal: 'SIGKILL' } }] }],
      [9, 'timer', { node: 'a', timer: 'wake', effects: [{ note: { kind: 'start' } }] }],
    ],
    ['SIGKILL 5-9 0'],
  ],
  [
    'a signal at a fixed time does not trigger an armed one',
    [
      inject(1, { kind: 'crash', node: 'a', signal: 'SIGTERM', when }),
      inject(2, { kind: 'crash', node: 'a', signal: 'SIGTERM' }),
      [2, 'timer', { node: 'a', timer: 'SIGTERM' }],
      [6, 'timer', { node: 'a', timer: 'SIGTERM' }],
    ],
    ['SIGTERM 2-2 0', 'SIGTERM 6-6 0'],
  ],
  [
    'a pause ends when its own node resumes or goes down',
    [
      inject(1, { kind: 'pause', node: 'a', for: 50 }),
      inject(1, { kind: 'pause', node: 'b', for: 50 }),
      inject(1, { kind: 'diskFull', node: 'b' }),
      [2, 'timer', { node: 'b' }],
      [3, 'resume', { node: 'b' }],
      [4, 'timer', { effects: [down] }],
    ],
    ['pause 1-4 0', 'pause 1-3 1', 'full disk 1-100 1'],
  ],
  [
    'a disk is healed only together with everything',
    [
      inject(1, { kind: 'diskFull', node: 'a' }),
      inject(2, { kind: 'heal', target: 'a' }),
      inject(3, { kind: 'heal', target: 'all' }),
    ],
    ['full disk 1-3 0'],
  ],
  [
    'an unknown node has no lane',
    [inject(1, { kind: 'cut', link: { from: 'z', to: 'a' } })],
    ['cut link 1-100 0'],
  ],
  [
    'a fault that the trace names as fired starts once',
    [
      inject(1, { kind: 'isolate', node: 'a', when }),
      inject(1, { kind: 'isolate', node: 'b', when }),
      ...[...'bba'].map((node, at): Event => [
        5 + at,
        'timer',
        { effects: [{ fired: { kind: 'isolate', node, when } }] },
      ]),
    ],
    ['isolation 5-100 1', 'isolation 7-100 0'],
  ],
  [
    'a trigger starts the fault of its own kind and node, once',
    [
      inject(1, { kind: 'crash', node: 'b', when }),
      inject(1, { kind: 'isolate', node: 'a', when }),
      inject(1, { kind: 'isolate', node: 'b', when }),
      [5, 'timer', { effects: [{ isolated: 'b' }, { isolated: 'b' }] }],
    ],
    ['isolation 5-100 1'],
  ],
  [
    'a node that stops for its own reason disarms its faults',
    [
      inject(1, { kind: 'crash', node: 'a', when }),
      [2, 'timer', { effects: [{ down: 'a', reason: 'bug' }] }],
      [3, 'timer', { effects: [down] }],
    ],
    [],
  ],
  [
    'a crash at a fixed time does not trigger an armed one',
    [
      inject(1, { kind: 'crash', node: 'a', when }),
      inject(2, { kind: 'crash', node: 'a' }, down),
      [3, 'drop', { node: 'a' }],
    ],
    ['crash 2-100 0'],
  ],
  [
    'an armed signal waits for its own timer at its own node',
    [
      inject(1, { kind: 'crash', node: 'a', signal: 'SIGTERM', when }),
      [2, 'timer', { node: 'b', timer: 'SIGTERM' }],
      [3, 'timer', { node: 'a', timer: 'wake' }],
    ],
    [],
  ],
  [
    'only a signal that kills at once lasts',
    [
      inject(1, { kind: 'crash', node: 'a', signal: 'SIGKILL' }),
      inject(1, { kind: 'crash', node: 'a', signal: 'SIGTERM' }),
      inject(1, { kind: 'crash', node: 'b', signal: 'SIGKILL' }),
      ...[...'ab'].map((node, at): Event => [
        1 + at,
        'timer',
        { node, effects: [{ note: { kind: 'end', signal: 'SIGKILL' } }, { note: 'other' }] },
      ]),
    ],
    ['SIGKILL 1-100 0', 'SIGTERM 1-1 0', 'SIGKILL 1-1 1'],
  ],
])('derives fault spans from a trace: %s', (_, events, expected) => {
  expect(spansOf(events)).toEqual(expected);
});
