import { expect, it } from 'vitest';
import type { Version } from '../../primitives/plan/fault-plan.ts';
import { outlineOf, runHosts } from '../../testing/host-run.ts';
import { payloadOf } from '../../testing/scripted-process.ts';

const programs = { a: { change: () => 'migration' as const }, b: { change: () => 'upgrade' as const } };
const change = (at: number, node: string, version: Version = 'next') =>
  [at, { kind: 'restart', node, version }] as const;

it('retries an upgrade every 100 ms until the migration before it has succeeded', () => {
  const versions = new Set<string>();
  const run = runHosts(
    {
      programs,
      chaos: 1e6,
      system: { deployment: [['a'], ['b']] },
      faults: [
        change(1, 'b'),
        change(2, 'a'),
        change(3, 'a'),
        change(4, 'a', 'old'),
        change(5, 'c'),
        [6, { kind: 'crash', node: 'a', for: 1 }],
      ],
      spec: {
        watch: (view) => ({
          onConditions: () => versions.add([0, 1, 2].map((node) => view.version?.(node)).join()),
        }),
      },
    },
    [150_000, 'a', (out) => Object.assign(out.version ?? {}, { isChanging: false })],
  );
  expect(outlineOf(run)).toBe(
    '2 a SIGTERM, 3 no effect, 4 no effect, 5 no effect, 6 a down, 7 a start, 200001 b SIGTERM',
  );
  expect([...versions]).toEqual(['unmigrated,old,', 'migrating,old,', 'migrated,old,']);
  expect(run.events.slice(0, 3).map((event) => event['version'])).toEqual([undefined, 'old', undefined]);
});

it.each([
  [[['a'], ['b']], '1 no effect'],
  [[['b'], ['a']], '1 b SIGTERM'],
  [[['a', 'b']], '1 b SIGTERM'],
  [[['c'], ['b']], '1 b SIGTERM'],
  [[['a']], '1 b SIGTERM'],
])('with the steps %j and no time for a retry, results in "%s"', (deployment, outline) => {
  expect(
    outlineOf(runHosts({ programs, chaos: 100_001, system: { deployment }, faults: [change(1, 'b')] })),
  ).toBe(outline);
});

it.each([
  [[['a'], ['b']], '3 no effect'],
  [[['a', 'b']], ''],
  [[['b']], ''],
])('rolls back the steps %j from the last', (deployment, outline) => {
  expect(
    outlineOf(
      runHosts({
        programs: { ...programs, a: programs.b },
        off: ['a', 'b'],
        system: { deployment },
        faults: [change(1, 'a'), change(2, 'b'), change(3, 'a', 'old')],
      }),
    ),
  ).toBe(outline);
});

it('waits for a migration that has never run, but not for a node that changes back', () => {
  expect(outlineOf(runHosts({ programs, off: ['a'], faults: [change(1, 'a'), change(2, 'b')] }))).toBe(
    '2 no effect',
  );
  expect(outlineOf(runHosts({ programs, faults: [change(1, 'b'), change(2, 'b', 'old')] }))).toBe(
    '1 b SIGTERM, 2 b SIGTERM',
  );
});

it.each(['b', '@actor'])(
  'retries an upgrade of %s that has waited for a state, without waiting again',
  (node) => {
    const holds = ({ now }: { now: number }) => (now === 2 ? { actor: 1 } : null);
    const faults = [
      { at: 1, after: { state: 'early' }, fault: change(1, node)[1] },
      { at: 2, fault: change(2, 'a')[1] },
    ];
    const run = runHosts(
      {
        programs,
        chaos: 1e6,
        system: {
          deployment: [['a'], ['b']],
          states: new Map([['early', { kind: 'condition', label: '', holds }]]),
        },
        spec: { plan: { faults, requests: [{ at: 150_000, node: 'a', body: payloadOf('act', 0) }] } },
      },
      [150_000, 'a', (out) => Object.assign(out.version ?? {}, { isChanging: false })],
    );
    expect(outlineOf(run)).toBe('2 a SIGTERM, 200002 b SIGTERM');
  },
);
