import fc from 'fast-check';
import { describe, it } from 'vitest';
import { MILLISECOND, SECOND, propertiesUnder } from '../../sim/index.ts';
import type { FaultPlan } from '../../sim/index.ts';
import type { ScenarioAction } from '../file/scenario.ts';
import { generateRun } from '../generate/generate-run.ts';
import { openScenario } from '../generate/testing/open-scenario.ts';
import { prepare } from './prepare.ts';
import { HEADLINES } from '../properties/headlines.ts';
import { FOREIGN } from '../raft-cluster/foreign-controller.ts';
import type { OperatorAction } from '../raft-cluster/operator-action.ts';
import { OPERATOR, memberName } from '../raft-cluster/system.ts';
import { clusterFormatters } from '../labels/cluster-labels.ts';
import { vocabularyOf } from '../../reports/index.ts';
import { faultPlans, gate, schedules, seeds } from '../../gates/index.ts';

// fast-check generates and shrinks the faults and the operator's requests. The default scenario gives only the settings, the
// 50–200 ms network and the client. LOCKSTEP_GATE_RUNS and LOCKSTEP_GATE_SEED try more plans, and others. It is not
// quick, but the README promises it in `npm test`: do not give it the suffix of slow tests.

const documented = { ...openScenario('chaos'), chaos: undefined };

const SPAN = 80 * SECOND;
const SPARES = 2;
const RUNS = 16;

/** The documented properties, and those that support them. */
const CHECKED = HEADLINES.flatMap(propertiesUnder);

const namesOf = (voters: number) => Array.from({ length: voters + SPARES }, (_, index) => memberName(index));

/**
 * Any node can be asked to join: a blank one, a member, a removed one, one that is down, or one of another
 * cluster.
 */
function operatorActions(voters: number): fc.Arbitrary<OperatorAction> {
  const nodes = namesOf(voters);
  const spares = nodes.slice(voters);
  const join = fc.record(
    {
      kind: fc.constant('join' as const),
      node: fc.oneof(fc.constantFrom(...nodes), fc.constantFrom(...spares, '@removed', FOREIGN)),
      via: fc.constantFrom(...nodes.slice(0, voters)),
      as: fc.constant('learner' as const),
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
      arbitrary: fc.record({ kind: fc.constant('remove' as const), node: fc.constantFrom(...spares) }),
    },
    { weight: 1, arbitrary: fc.constant({ kind: 'transfer' as const }) },
  );
}

function plans(voters: number): fc.Arbitrary<FaultPlan> {
  return faultPlans(
    {
      nodes: namesOf(voters),
      favourites: ['@leader'],
      kinds: ['isolate', 'partition', 'cut', 'flap', 'clog', 'crash', 'pause'],
      messageKinds: ['vote', 'vote-response', 'join-check', 'join-finding', 'join-reserved'],
      span: SPAN,
      // Faults last up to six times this: long enough for both levels of the warning.
      timeout: 5 * SECOND,
      atMost: 20,
    },
    schedules({ nodes: [OPERATOR], bodies: operatorActions(voters), span: SPAN, atMost: 16 }),
  );
}

function runOf(voters: number, seed: number, plan: FaultPlan) {
  // One blank spare starts before the first election, the other among the faults.
  const starts = namesOf(voters)
    .slice(voters)
    .map((node, index): ScenarioAction => ({
      at: MILLISECOND + (index * SPAN) / 2,
      fault: { kind: 'start', node },
    }));
  const requests = plan.requests.map(({ at, body }) => ({ at, operator: body as OperatorAction }));
  const scenario = {
    ...documented,
    cluster: { ...documented.cluster, spares: [SPARES, SPARES] as const },
    faults: [...starts, ...plan.faults, ...requests],
  };
  return prepare(generateRun(scenario, seed, { nodes: voters, duration: SPAN }), CHECKED);
}

describe('single leader, status convergence, leaderless warning and join validation', () => {
  it.each([3, 4, 5])('hold with %i voters under fault plans that fast-check generates', (voters) => {
    gate({
      of: fc.record({ seed: seeds(), plan: plans(voters) }),
      spec: ({ seed, plan }) => runOf(voters, seed, plan),
      runs: RUNS,
      shrinkRuns: 150,
      exercise: HEADLINES.map(({ property }) => property),
      vocabulary: vocabularyOf(clusterFormatters(namesOf(voters))),
    });
  });
});
