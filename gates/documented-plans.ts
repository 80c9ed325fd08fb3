import * as fc from 'fast-check';
import type { DocumentedRuns } from '../runner/built-in/default-system.ts';
import { ACTOR, MILLISECOND, PEER, SECOND } from '../sim/index.ts';
import type { FaultPlan, TimedFault } from '../sim/index.ts';
import { faultPlans } from './plan/fault-plans.ts';
import { schedules } from './plan/schedules.ts';

/** Arbitrary of the faults and the operator's requests with which the documented properties are tested. */
export function documentedPlans(cluster: DocumentedRuns): fc.Arbitrary<FaultPlan> {
  const { voters, spares, operator, span, timeout } = cluster;
  const timed = faultPlans(
    {
      nodes: [...voters, ...spares],
      favourites: ['@leader'],
      kinds: ['isolate', 'partition', 'cut', 'flap', 'clog', 'crash', 'pause'],
      messageKinds: ['vote', 'vote-response', 'join-check', 'join-finding', 'join-reserved'],
      span,
      timeout,
      atMost: 20,
    },
    schedules({ nodes: [operator], bodies: operatorActions(cluster), span, atMost: 16 }),
  );
  const trials = fc.array(trialsOf(cluster), { maxLength: 8 });
  const transfers = fc.array(transfersToFailedNodes(cluster), { maxLength: 3 });
  return fc
    .tuple(timed, trials, transfers)
    .map(([plan, faults, others]) => merged([plan, { faults, requests: [] }, ...others]));
}

function merged(plans: readonly FaultPlan[]): FaultPlan {
  return {
    faults: plans.flatMap(({ faults }) => faults).toSorted((a, b) => a.at - b.at),
    requests: plans.flatMap(({ requests }) => requests).toSorted((a, b) => a.at - b.at),
  };
}

/**
 * The operator transfers leadership to a voter that has failed, and is still listed as online. The leader then
 * detects the failure while it refuses all proposals.
 */
function transfersToFailedNodes({
  voters,
  operator,
  span,
  timeout,
}: DocumentedRuns): fc.Arbitrary<FaultPlan> {
  return fc
    .record({
      at: fc.noBias(fc.integer({ min: 0, max: span - 2 * SECOND })),
      kind: fc.constantFrom('crash', 'isolate', 'pause'),
      node: fc.constantFrom(...voters),
    })
    .map(({ at, kind, node }) => ({
      faults: [{ at, fault: { kind, node, for: 3 * timeout } }],
      requests: [{ at: at + SECOND, node: operator, body: { kind: 'transfer', to: node } }],
    }));
}

/** A fault that waits for a step of a protocol, and hits one of its participants. */
function trialsOf({ steps, span, timeout }: DocumentedRuns): fc.Arbitrary<TimedFault> {
  return fc.record(
    {
      at: fc.constantFrom(0, Math.floor(span / 4), Math.floor(span / 2)),
      after: fc.record({ state: fc.constantFrom(...steps) }, { noNullPrototype: true }),
      fault: fc.record(
        {
          kind: fc.constantFrom('crash', 'isolate', 'pause'),
          node: fc.constantFrom(ACTOR, PEER),
          for: fc.constantFrom(MILLISECOND, Math.ceil(timeout / 5), timeout, 4 * timeout),
        },
        { noNullPrototype: true },
      ),
    },
    { noNullPrototype: true },
  );
}

/** Any node can be asked to join: a blank one, a member, a removed one, one that is down, or one of another cluster. */
function operatorActions({ voters, spares, foreign }: DocumentedRuns): fc.Arbitrary<object> {
  const join = fc.record(
    {
      kind: fc.constant('join'),
      node: fc.oneof(fc.constantFrom(...voters, ...spares), fc.constantFrom(...spares, '@removed', foreign)),
      via: fc.constantFrom(...voters),
      as: fc.constant('learner'),
    },
    { requiredKeys: ['kind', 'node', 'via'] },
  );
  const misaddressed = fc
    .tuple(join, fc.constantFrom('tls:nowhere.lockstep:1280', 'tls:ctrl1.lockstep:1280'))
    .map(([action, address]) => ({ ...action, address }));
  return fc.oneof(
    { weight: 6, arbitrary: join },
    { weight: 1, arbitrary: misaddressed },
    {
      weight: 1,
      arbitrary: fc.record({ kind: fc.constant('remove'), node: fc.constantFrom(...spares, '@leader') }),
    },
    { weight: 1, arbitrary: fc.constant({ kind: 'transfer' }) },
  );
}
