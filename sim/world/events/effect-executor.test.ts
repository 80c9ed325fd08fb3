import { describe, expect, it } from 'vitest';
import type { Fault, FaultTrigger } from '../../primitives/plan/fault-plan.ts';
import { outlineOf, runHosts } from '../../testing/host-run.ts';
import type { HostAction } from '../../testing/host-run.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import { deliveries } from '../../testing/scripted-run.ts';

const image = payloadOf('image');
const crash = { kind: 'crash', node: 'c', for: 50 } as const;

describe("a program's disk", () => {
  const WRITES: HostAction[] = [
    [10, 'c', (out) => out.keep(image)],
    [11, 'c', (out) => out.keep(image, 'save')],
    [12, 'c', (out) => out.keep(image, 'saved')],
    [13, 'c', (out) => out.changed()],
  ];

  it.each<[FaultTrigger, number]>([
    [{ on: 'save', n: 1 }, 11],
    [{ on: 'saved', n: 1 }, 12],
    [{ on: 'save', of: 'change', n: 1 }, 13],
  ])('triggers a crash at %j', (when, at) => {
    const run = runHosts({ faults: [[1, { ...crash, when }]] }, ...WRITES);
    expect(outlineOf(run)).toBe(`${at} c down, ${at + 50} c start`);
    expect(run.result.counts).toMatchObject({ saves: 1, crashes: 1, restarts: 1, faults: { crash: 1 } });
  });

  it.each<[Partial<Fault>, string]>([
    [{}, '10 c down, 60 c start'],
    [{ signal: 'SIGKILL' }, ''],
    [{ signal: 'SIGTERM' }, '10 c SIGTERM'],
    [{ signal: 'SIGKILL', stays: 'down' }, '10 c hold, 60 c release'],
  ])('sends no signal for a crash that the program has taken itself: %j', (fields, outline) => {
    const fault = { ...crash, ...fields, when: { on: 'save', of: 'change', n: 1 } } as Fault;
    const ends: boolean[] = [];
    const run = runHosts(
      { faults: [[1, fault]], spec: { watch: () => ({ onFault: (_fault, ended) => ends.push(ended) }) } },
      [10, 'c', (out) => [out.changed(), out.takeCrash('change', ['SIGTERM'])]],
    );
    expect(outlineOf(run)).toEqual(outline);
    expect(ends).toEqual([false]);
  });

  it('is full for the whole machine, and does not crash it', () => {
    const save: HostAction[2] = (out) => {
      out.save(image);
      return out.disk.isFull;
    };
    const run = runHosts(
      { faults: [[1, { kind: 'diskFull', node: 'a', for: 10 }]] },
      [5, 'b', save],
      [5, 'c', save],
      [20, 'b', save],
    );
    expect(run.returned).toEqual([true, false, false]);
    expect(outlineOf(run)).toBe('');
  });
});

it('injects only the faults whose session phase has come', () => {
  const when = { on: 'send', n: 1, phase: 'commit' } as const;
  const seen: string[] = [];
  const commit: HostAction[2] = (out) => out.reach('commit', 0);
  const run = runHosts(
    {
      faults: [
        [1, { ...crash, signal: 'SIGKILL', when }],
        [1, { kind: 'isolate', node: 'c', only: 'session', when: { ...when, n: 2 } }],
      ],
      spec: {
        watch: (view) => ({ onFault: ({ kind }, ended) => seen.push(`${view.now} ${kind} ${ended}`) }),
      },
    },
    [10, 'c', commit],
    [20, 'c', commit],
  );
  expect(run.returned).toEqual([null, 'session']);
  expect(outlineOf(run)).toBe('10 c SIGKILL');
  expect(run.result.counts.faults).toEqual({ crash: 1, terminate: 1 });
  expect(seen).toEqual(['10 crash false', '20 isolate false']);
});

it('wakes another program only if it is up', () => {
  const wake: HostAction = [10, 'a', (out) => out.wake(1)];
  expect([runHosts({}, wake), runHosts({ off: ['b'] }, wake)].map(outlineOf)).toEqual(['10 b wake', '']);
});

it('sends within a machine over loopback, which no fault cuts', () => {
  const run = runHosts({ faults: [[1, { kind: 'isolate', node: 'a' }]], chaos: 5000 }, [
    10,
    'a',
    (out) => [0, 1, 2].map((to) => out.send(to, image)),
  ]);
  expect(deliveries(run, 'image')).toEqual([
    [30, 'b', 'a', 0],
    [1010, 'a', 'a', 0],
  ]);
});

it('tells a program about faults and the recovery', () => {
  const { returned } = runHosts(
    {
      recovery: 10,
      faults: [
        [10, { kind: 'isolate', node: 'c', only: 'dns' }],
        [20, crash],
      ],
    },
    ...[5, 99, 100].map((at): HostAction => [
      at,
      'c',
      (out) => [out.followsFault(), out.isDnsDown(), out.isRecovering(), out.powerLosses],
    ]),
  );
  expect(returned).toEqual([
    [false, false, false, 0],
    [true, true, false, 1],
    [true, false, true, 1],
  ]);
});

it.each([
  [5, '16 c resume, 30 c wake'],
  [29, '40 c resume, 40 c wake'],
])('holds effects until both the save and a pause of %i µs are over', (length, outline) => {
  expect(
    outlineOf(
      runHosts({ diskLatency: [20, 20], faults: [[11, { kind: 'pause', node: 'c', for: length }]] }, [
        10,
        'c',
        (out) => [out.save(image), out.setTimer(0, 0, 0)],
      ]),
    ),
  ).toBe(outline);
});

it("delivers a client program's packets as messages, to another machine with the network's latency", () => {
  const run = runHosts(
    { clients: ['x'], programs: { a: { machine: 'm' }, x: { machine: 'n' } }, chaos: 5000 },
    [10, 'x', (out) => out.send(0, image)],
  );
  expect(deliveries(run, 'image')).toEqual([[1010, 'a', 'x', 0]]);
});
