import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../sim/primitives/clock/micros.ts';
import { faultKey } from '../../../sim/index.ts';
import type { FaultPlan } from '../../../sim/primitives/plan/fault-plan.ts';
import { withBlackhole, withConnectionFaults, withStartupFaults } from './generate-service-faults.ts';
import { UPGRADE, generatedFaults, generatedInputs, isolationAt, rangeOf } from './testing/service-inputs.ts';
import type { ServiceChanges } from './testing/service-inputs.ts';

const SEEDS = Array.from({ length: 200 }, (_, index) => index + 1);

/** Generates the plans for a service with two requests, whose database sessions reach the given phases. */
function plansOf(phases: readonly string[], kinds = ['reset', 'terminate', 'kill']): readonly FaultPlan[] {
  const choices = {
    servers: ['db', 'app'],
    databases: ['db'],
    general: [],
    kinds,
    calibration: { serviceTime: 10 * MILLISECOND, phases: new Map([['db', phases]]) },
    repeatable: ['read', 'write'].map((body) => ({ node: 'ann', body })),
  };
  const input = { plan: { faults: [], requests: [] }, span: { chaos: 60 * SECOND } };
  return SEEDS.map((seed) => withConnectionFaults({ ...input, seed }, choices).plan);
}

const triggerOf = (fault: object): { phase?: string; n?: number } => (fault as { when?: object }).when ?? {};
const inTransactions = ({ faults }: FaultPlan) =>
  faults.filter(({ fault }) => triggerOf(fault).phase === 'transaction');

it('a generated burst repeats one request more often than a connection pool has connections', () => {
  const bursts = plansOf(['connect', 'statement']).flatMap(({ requests }) =>
    [...new Set(requests.map(({ at }) => at))].map((at) => requests.filter((each) => each.at === at)),
  );
  expect(bursts.length).toBeGreaterThan(50);
  for (const burst of bursts) expect(burst).toEqual(Array.from({ length: 16 }, () => burst[0]));
  expect(new Set(bursts.map((burst) => burst[0]?.body))).toEqual(new Set(['read', 'write']));
});

it('a generated fault aborts a database transaction in each burst of requests, sometimes one that had to wait for a connection', () => {
  const plans = plansOf(['connect', 'begin', 'transaction', 'commit', 'statement']);
  for (const plan of plans)
    for (const { at } of plan.requests) expect(inTransactions(plan).map((each) => each.at)).toContain(at);
  expect(plans.flatMap(inTransactions).some(({ fault }) => (triggerOf(fault).n ?? 0) > 10)).toBe(true);
});

it('generates no fault that aborts a transaction if the service uses none, or if the system excludes that kind of fault', () => {
  expect(plansOf(['connect', 'statement']).flatMap(inTransactions)).toEqual([]);
  const kinds = plansOf(['transaction'], ['kill']).flatMap(({ faults }) =>
    faults.map(({ fault }) => fault.kind),
  );
  expect(new Set(kinds)).toEqual(new Set(['crash']));
});

/** The distinct faults of some runs, each as its kind, node and phase or signal. */
const targetsOf = (runs: readonly FaultPlan['faults'][]): string =>
  [
    ...new Set(
      runs.flat().map(({ fault }) => {
        const { node, signal } = fault as { node?: string; signal?: string };
        return [faultKey(fault), node, triggerOf(fault).phase ?? signal].join(' ').trim();
      }),
    ),
  ]
    .sort()
    .join(', ');

it.each<[ServiceChanges, string]>([
  [{ chaos: SECOND - 1 }, ''],
  [{ servers: [] }, ''],
  [
    { calibration: null, chaos: SECOND, general: ['slow'], repeatable: [{ node: 'ann', body: 1 }] },
    'reset db',
  ],
  [{ databases: [], servers: ['app'] }, 'reset app'],
  [{ calibration: { phases: new Map() } }, 'reset db, terminate db'],
  [
    { kinds: ['kill'], calibration: { phases: new Map([['db', ['commit']]]) } },
    'kill app commit, kill db commit',
  ],
  [{ kinds: ['reset'] }, 'reset db, reset db commit, reset db statement, reset db transaction'],
  [{ kinds: ['dns'] }, 'dns app'],
  [{ kinds: ['dns'], servers: ['db'] }, ''],
])('generates only the connection faults that are possible with %j', (changes, expected) => {
  expect(targetsOf(generatedFaults(withConnectionFaults, changes))).toBe(expected);
});

it('repeats a connection fault just before the requests within the chaos, and counts only phases that recur', () => {
  const requests = [0, 500, 7500, 12 * SECOND].map((at) => ({ at, node: 'ann', body: 1 }));
  const runs = generatedFaults(withConnectionFaults, { requests, seeds: 600 });
  const kills = runs.filter(([first]) => first?.fault.kind === 'crash');
  const resets = runs.filter((run) => !kills.includes(run));
  expect(runs.length / 600).toBeCloseTo(0.6, 1);
  expect(generatedFaults(withConnectionFaults, { databases: [], seeds: 600 }).length / 600).toBeCloseTo(
    0.3,
    1,
  );
  expect(kills.length / runs.length).toBeCloseTo(0.2, 1);
  expect(new Set(kills.map(({ length }) => length))).toEqual(new Set([1, 2, 3, 4]));
  expect(new Set(resets.map(({ length }) => length))).toEqual(new Set([1, 4, 16]));
  expect(rangeOf(runs.flat(), 'at')).toEqual([0, 6]);
  expect(
    rangeOf(generatedFaults(withConnectionFaults, { requests: requests.toSpliced(1, 1) }).flat(), 'at'),
  ).toEqual([6, 6]);
  const counted = runs
    .flat()
    .map(({ fault }) => triggerOf(fault))
    .filter(({ n = 1 }) => n > 1);
  expect(new Set(counted.map(({ phase }) => phase))).toEqual(new Set(['statement', 'transaction']));
});

it('removes the general faults from some runs with connection faults, and adds four bursts at most', () => {
  const general = isolationAt(5 * SECOND);
  const plans = generatedInputs(withConnectionFaults, {
    faults: [UPGRADE, general],
    repeatable: [{ node: 'ann', body: 1 }],
  }).map(({ plan }) => plan);
  for (const { faults } of plans) {
    expect(faults).toContain(UPGRADE);
    expect(faults.length).toBeGreaterThan(1);
    expect(faults).toEqual(faults.toSorted((a, b) => a.at - b.at));
  }
  const long = plans.filter(({ faults }) => faults.length > 5);
  expect(new Set(long.map(({ faults }) => faults.includes(general)))).toEqual(new Set([true, false]));
  expect(new Set(long.map(({ requests }) => requests.length))).toEqual(new Set([0, 4 * 16]));
});

it('slows a link from the first half of the chaos on, so that its last message arrives by the end', () => {
  const faults = generatedFaults(withConnectionFaults, { kinds: [], general: ['slow'], seeds: 600 }).flat();
  const links = faults.map(({ at, fault }) => ({
    at,
    ...(fault as { for: number; latency: readonly number[] }),
  }));
  expect(faults.length / 600).toBeCloseTo(0.4, 1);
  expect(rangeOf(faults, 'at')[1]).toBeCloseTo(6000, -3);
  expect(rangeOf(faults, 'for')[0]).toBe(5000);
  expect(Math.max(...links.map((link) => link.at + link.for + Math.max(...link.latency)))).toBe(12 * SECOND);
  expect(new Set(links.map(({ latency }) => latency[1]))).toEqual(new Set([20_000, 50_000, 200_000]));
});

it('lets DNS fail for up to 10 s in a quarter of the runs', () => {
  const runs = generatedFaults(withConnectionFaults, { kinds: ['dns'], seeds: 600 });
  expect(runs.length / 600).toBeCloseTo(0.25, 1);
  expect(rangeOf(runs.flat(), 'at')[1]).toBeCloseTo(12_000, -3);
  expect(rangeOf(runs.flat(), 'for')).toEqual([1000, 10_000]);
});

it.each<[ServiceChanges, string]>([
  [{}, 'crash app, crash app SIGKILL, crash db, crash db SIGKILL, reset db statement'],
  [{ general: [], kinds: ['startup'] }, 'crash app SIGKILL, crash db SIGKILL'],
  [{ kinds: ['reset'] }, ''],
  [{ servers: [] }, ''],
  [{ calibration: null }, ''],
])('generates only the start-up faults that are possible with %j', (changes, expected) => {
  expect(targetsOf(generatedFaults(withStartupFaults, { seeds: 200, ...changes }))).toBe(expected);
});

it('injects start-up faults before the service is ready, with downtimes of up to 2 s', () => {
  const faults = generatedFaults(withStartupFaults, { seeds: 1200 }).flat();
  expect(rangeOf(faults, 'at')[1]).toBeLessThanOrEqual(2000);
  expect(rangeOf(faults, 'for')).toEqual([100, 2000]);
});

it.each<[ServiceChanges, number]>([
  [{ general: [] }, 10],
  [{ kinds: ['blackhole'] }, 10],
  [{ general: [], kinds: ['blackhole'] }, 60],
  [{ kinds: ['reset'] }, 0],
  [{ connecting: [] }, 0],
  [{ calibration: { starts: false } }, 0],
  [{ chaos: 3 * SECOND }, 10],
  [{ chaos: 3 * SECOND - 1 }, 0],
])('with %j, a connection goes silent in %d of 60 runs', (changes, count) => {
  expect(generatedFaults(withBlackhole, changes)).toHaveLength(count);
});

it('a silent connection comes early, and replaces all faults but the deployment', () => {
  const runs = generatedFaults(withBlackhole, { prefix: 'seed', seeds: 600 });
  expect(runs.length / 600).toBeCloseTo(1 / 6, 1);
  expect(rangeOf(runs.flat(), 'at')).toEqual([2500, 4000]);
  const fifth = generatedFaults(withBlackhole, { faults: [UPGRADE, isolationAt(2)] })[4];
  expect(fifth).toMatchObject([UPGRADE, { fault: { kind: 'blackhole', node: 'app' } }]);
});

it('in every second run with a silent connection, the next connection goes silent too', () => {
  const runs = generatedFaults(withBlackhole, {});
  expect(runs.map(({ length }) => length)).toEqual(runs.map((_, run) => 1 + (run % 2)));
  expect(runs[1]).toMatchObject([{ fault: { node: 'app' } }, { fault: { node: 'app', connection: 'next' } }]);
});
