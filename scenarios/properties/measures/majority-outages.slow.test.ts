import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { watchScenario } from '../../testing/watch-scenario.ts';
import type { Reporter, View } from '../cluster.ts';

const END = 70;

const MEASURES = [
  'majorityLostMs',
  'failoverMs',
  'failoverWithMajorityMs',
  'loadBalancerFailoverMs',
  'balancerFailoverWithMajorityMs',
] as const;

/** Runs controllers behind a balancer, and returns each observation of the measures, with its time in seconds. */
function observe(nodes: number, faults: readonly string[], seed = 1) {
  const keys = `system: controllers
cluster: { nodes: ${nodes}, config: { raft: { heartbeatTimeout: 1s, electionTimeout: 1s } } }
balancer: { profile: standard, check: http }
workload: { clients: 0 }
duration: ${END}s
recovery: 0s
faults: [${faults.join(', ')}]`;
  const seen = Object.fromEntries(
    MEASURES.map((name) => [name, [] as { seconds: number; at: number; isOpen: boolean }[]]),
  );
  watchScenario(keys, seed, () => [
    (_view: View, report: Reporter) => {
      for (const name of MEASURES)
        report.onMeasure?.(name, ({ value, at, isOpen = false }) =>
          seen[name].push({ seconds: value / 1e3, at: at / 1e6, isOpen }),
        );
      return {};
    },
  ]);
  return seen;
}

/** At most one fault for each node. Each takes its node out of the cluster for whole seconds. */
const plans = fc.constantFrom(2, 3, 4, 5).chain((nodes) =>
  fc.array(
    fc.option(
      fc.record({
        kind: fc.constantFrom('crash', 'pause', 'isolate'),
        at: fc.integer({ min: 10, max: 35 }),
        length: fc.integer({ min: 2, max: 25 }),
      }),
    ),
    { minLength: nodes, maxLength: nodes },
  ),
);

function faultOf({ kind, at, length }: { kind: string; at: number; length: number }, node: string): string {
  const action =
    kind === 'pause' ? `pause: { node: ${node}, for: ${length}s }` : `${kind}: ${node}, for: ${length}s`;
  return `{ at: ${at}s, ${action} }`;
}

const about = (seconds: number): unknown => expect.closeTo(seconds, 1);

it('the outages and the failover times follow from the plan', async () => {
  let shortened = 0;
  await fc.assert(
    fc.property(plans, fc.integer({ min: 1, max: 1000 }), (plan, seed) => {
      const faults = plan.flatMap((fault, node) =>
        fault === null ? [] : [faultOf(fault, `ctrl${node + 1}`)],
      );
      const lostSeconds = Array.from({ length: END }, (_, second) => second).filter((second) => {
        const absent = plan.filter(
          (fault) => fault !== null && fault.at <= second && second < fault.at + fault.length,
        );
        return absent.length >= plan.length / 2;
      });
      const lostBetween = (from: number, until: number) =>
        lostSeconds.reduce(
          (sum, second) => sum + Math.max(0, Math.min(until, second + 1) - Math.max(from, second)),
          0,
        );
      const seen = observe(plan.length, faults, seed);
      expect(seen.majorityLostMs.reduce((sum, { seconds }) => sum + seconds, 0)).toBeCloseTo(
        lostSeconds.length,
        1,
      );
      for (const [whole, part] of [
        [seen.failoverMs, seen.failoverWithMajorityMs],
        [seen.loadBalancerFailoverMs, seen.balancerFailoverWithMajorityMs],
      ]) {
        const expected = whole.map(({ seconds, at }) => about(seconds - lostBetween(at - seconds, at)));
        expect(part.map(({ seconds }) => seconds)).toEqual(expected);
        shortened += whole.filter(({ seconds }, index) => seconds > part[index].seconds + 1).length;
      }
    }),
    { seed: 1, numRuns: 25 },
  );
  expect(shortened).toBeGreaterThan(10);
});

it('a failover that the end of the run cuts short is open, and excludes the outage too', () => {
  const seen = observe(
    3,
    [1, 2, 3].map((node) => `{ at: 20s, crash: ctrl${node} }`),
  );
  expect(seen.majorityLostMs).toMatchObject([{ seconds: 50 }]);
  expect(seen.failoverWithMajorityMs).toMatchObject([{ seconds: about(0), isOpen: true }]);
});

it('only the current voters count', () => {
  const removals = [4, 5].map((node) => `{ at: ${node * 5 - 10}s, remove: ctrl${node} }`);
  const crashes = (...nodes: number[]) => nodes.map((node) => `{ at: 30s, crash: ctrl${node}, for: 10s }`);
  expect(observe(5, [...removals, ...crashes(3, 4, 5)]).majorityLostMs).toEqual([]);
  expect(observe(5, [...removals, ...crashes(2, 3)]).majorityLostMs).toMatchObject([{ seconds: about(10) }]);
});

it('slow disks leave a majority', () => {
  const slow = [1, 2, 3].map((node) => `{ at: 20s, diskSlow: { node: ctrl${node}, latency: 5s, for: 20s } }`);
  expect(observe(3, slow).majorityLostMs).toEqual([]);
});
