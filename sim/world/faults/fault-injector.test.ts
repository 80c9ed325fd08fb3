import { describe, expect, it } from 'vitest';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { outlineOf, runHosts } from '../../testing/host-run.ts';
import { startScripted } from '../../testing/scripted-run.ts';
import type { TraceEvent } from '../spec/run-spec.ts';

const crash = { kind: 'crash', node: 'c' } as const;
const kill = { ...crash, signal: 'SIGKILL' } as const;
const held = { ...kill, stays: 'down' } as const;
const restart = { kind: 'restart', node: 'c' } as const;
const reset = { kind: 'isolate', node: 'c', only: 'connection' } as const;
const pause = (length: number, node = 'c') => ({ kind: 'pause', node, for: length }) as const;
const suspend = (length: number, node = 'c') => ({ ...pause(length, node), clock: 'stopped' }) as const;
const everyTen = (faults: Fault[]) => faults.map((fault, at) => [10 * (at + 1), fault] as const);

it.each<[Fault[], string, string[]?]>([
  [[kill, restart], '10 c SIGKILL, 20 no effect'],
  [[held], '10 c SIGKILL, 10 c hold, 100 c release'],
  [[held, restart, restart], '10 c SIGKILL, 10 c hold, 20 c release, 30 no effect'],
  [[{ ...held, for: 10 }, restart], '10 c SIGKILL, 10 c hold, 20 no effect, 20 c release'],
  [
    [reset, crash, reset, crash, pause(1), { ...crash, when: { on: 'save', n: 1 } }, restart],
    '10 c reset, 20 c down, 30 no effect, 40 no effect, 50 no effect, 60 no effect, 70 c start',
  ],
  [[{ ...crash, node: 'a', for: 5 }], '10 a down, 10 b down, 15 a start, 15 b start'],
  [[{ ...crash, node: 'a', for: 5 }], '10 a down, 15 a start', ['b']],
  [
    [
      { ...crash, for: 15 },
      { kind: 'diskWipe', node: 'c', for: 30 },
    ],
    '10 c down, 50 c start',
  ],
  [[{ kind: 'diskWipe', node: 'c', for: 30 }], '', ['c']],
  [[pause(5, 'a')], '15 a resume'],
  [[suspend(5, 'a')], '15 a resume, 15 b resume'],
  [[suspend(5, 'a')], '15 a resume', ['b']],
  [[pause(30), pause(20)], '20 no effect, 40 c resume'],
  [[pause(30), pause(21)], '41 c resume'],
  [[pause(30), suspend(5)], '40 c resume'],
  [[suspend(30), suspend(20)], '20 no effect, 40 c resume'],
  [[pause(50), { kind: 'heal', target: 'all' }, pause(5)], '35 c resume'],
  [
    [
      { ...crash, node: '@none' },
      { kind: 'cut', link: { from: 'a', to: 'a' } },
      { ...restart, node: '@none', version: 'next' },
    ],
    '10 nobody, 20 nobody, 30 nobody',
  ],
])('injects %j into programs, 10 µs apart', (faults, outline, off = []) => {
  expect(outlineOf(runHosts({ faults: everyTen(faults), off }))).toBe(outline);
});

it('skips the faults of programs for a pure process, which a signal crashes', () => {
  expect(
    outlineOf(
      runHosts({
        programs: {},
        script: {},
        faults: everyTen([
          { ...reset, only: 'dns' },
          { ...kill, for: 1 },
        ]),
      }),
    ),
  ).toBe('10 no effect, 20 c down, 21 c start');
});

it.each<Fault>([
  suspend(500, 'a'),
  { kind: 'isolate', node: 'c' },
  { kind: 'diskFull', node: 'c' },
  { kind: 'diskFull', node: 'c', for: 5 },
])('reports the start and the end of %j once', (fault) => {
  const seen: unknown[] = [];
  runHosts({ faults: [[10, fault]], spec: { watch: () => ({ onFault: (...given) => seen.push(given) }) } });
  expect(seen).toEqual([
    [fault, false],
    [fault, true],
  ]);
});

it('gives only a program the content of its corrupt disk', () => {
  const disks: unknown[] = [];
  const durable = { word: '', n: 1 };
  runHosts({
    programs: { a: {} },
    disk: { kind: 'durable', durable },
    faults: everyTen(['a', 'b'].map((node) => ({ kind: 'diskCorrupt', node, for: 1 }))),
    spec: { watch: () => ({ onStart: (_node, disk) => disks.push(disk) }) },
  });
  expect(disks.slice(3)).toEqual([{ kind: 'corrupt', damaged: durable }, { kind: 'corrupt' }]);
});

describe('a branch', () => {
  const drift = { kind: 'drift', node: 'c', ppm: 7 } as const;
  const cut = { kind: 'cut', link: { from: 'c', to: 'a' } } as const;
  const full = { kind: 'diskFull', node: 'c' } as const;
  const armed = { kind: 'isolate', node: 'c', when: { on: 'send', n: 1 } } as const;

  /** Branches off at 50 µs, and describes the node c at 60 µs. It sends a message at 45 and at 55 µs. */
  function conditionAfter(faults: Fault[], kept: number[]) {
    const events: TraceEvent[] = [];
    const world = startScripted(
      {
        faults: everyTen(faults),
        requests: [45, 50, 55, 60].map((at) => ({
          at,
          node: at % 10 === 0 ? 'a' : 'c',
          body: { word: '', n: 0 },
        })),
        script: {
          timers: ['SIGKILL', 'hold', 'release'],
          input: ({ kind }, out) => kind === 'request' && out.send(1, { word: '', n: 0 }),
        },
      },
      events,
    );
    const { view } = world;
    while (view.now < 50) world.step();
    world.branchOff('other', { faults: new Set(kept) });
    while (view.now < 60) world.step();
    return Object.entries({
      down: !view.isUp(2),
      paused: view.isPaused(2),
      drifting: view.driftPpm(2) !== 0,
      cut: view.link(2, 0).cut,
      held: outlineOf({ events }).endsWith('hold'),
    })
      .flatMap(([name, holds]) => (holds ? [name] : []))
      .join();
  }

  it.each<[Fault, string]>([
    [crash, 'down'],
    [held, 'held'],
    [pause(90), 'paused'],
    [drift, 'drifting'],
    [cut, 'cut'],
    [armed, 'cut'],
    [{ ...armed, when: { on: 'send', n: 2 } }, 'cut'],
  ])('ends %j unless it is kept', (fault, condition) => {
    expect(conditionAfter([fault, full], [1])).toBe('');
    expect(conditionAfter([fault, full], [0])).toBe(condition);
  });

  it('restarts a node only if the last fault that stopped it is dropped', () => {
    const faults = [{ ...crash, for: 1 }, crash, { ...crash, node: 'b' }];
    expect({
      earlierDropped: conditionAfter(faults, [1]),
      lastDropped: conditionAfter(faults, [0, 2]),
    }).toEqual({ earlierDropped: 'down', lastDropped: '' });
  });

  it.each<Fault>([drift, pause(1), { ...crash, for: 1 }])(
    'keeps a link cut when it drops the later fault %j',
    (fault) => {
      expect(conditionAfter([cut, fault], [0])).toBe('cut');
    },
  );
});
