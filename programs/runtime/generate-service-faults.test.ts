import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../sim/clock/micros.ts';
import type { FaultPlan } from '../../sim/plan/fault-plan.ts';
import { withConnectionFaults } from './generate-service-faults.ts';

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
