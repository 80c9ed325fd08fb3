import { BoundedSteps } from '../../../sim/checks/acceptance/bounded-steps.ts';
import { streams } from '../../../sim/index.ts';
import type { FaultPlan, NodeSpec, Streams, System } from '../../../sim/index.ts';
import type { Routine } from '../../../sim/world/spec/acceptance.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import type { AcceptanceStep } from '../../input/file/scenario-keywords.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { isLivenessChecked } from '../../properties/bounds.ts';
import type { ClusterContext } from '../../properties/cluster.ts';
import { clientProcess } from '../../nodes/raft-cluster/client.ts';
import { NEW_CLIENT } from '../../nodes/raft-cluster/system.ts';
import type { ClusterRequest } from '../../nodes/raft-cluster/system.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { ClusterSurvey } from './cluster-survey.ts';
import { NewClient } from './new-client.ts';
import type { Phase } from './phase.ts';
import { endFaults, loseMinority, recover, settle } from './recovery.ts';
import { stepBounds } from './step-bounds.ts';
import { STEPS, leaveLostBehind } from './steps.ts';

/**
 * Adds a run's acceptance phase to its system, if it has one and its settings promise liveness. The new client is the
 * last node, and is off until the phase begins, so the run is the same up to then.
 */
export function withAcceptance(
  system: System<ClusterTypes>,
  { acceptance, controller: settings, seed, plan, voters, spares }: GeneratedRun,
  context: ClusterContext,
): System<ClusterTypes> {
  if (acceptance === undefined || settings === undefined || !isLivenessChecked(context)) return system;
  const bounds = stepBounds(context, settings);
  const process = clientProcess({
    servers: Array.from({ length: voters + spares }, (_, node) => node),
    attemptTimeout: bounds.attempt,
    backoff: DEFAULTS.backoff,
    // The bound of each step decides when the client has waited for too long.
    patience: Number.MAX_SAFE_INTEGER,
    maxQueue: 1,
  });
  const node: NodeSpec<ClusterTypes> = {
    name: NEW_CLIENT,
    group: 'client',
    process,
    disk: { kind: 'blank' },
    autostart: false,
  };
  return {
    ...system,
    nodes: [...system.nodes, node],
    acceptance(controls) {
      const { view } = controls;
      const cluster = new ClusterSurvey(view);
      const steps = new BoundedSteps(controls);
      const phase: Phase = { context, settings, bounds, view, controls, steps, cluster, minority: [] };
      const client = new NewClient(phase, system.nodes.length, unusedKey(plan));
      return {
        observer: { parts: [cluster, client] },
        routine: driven(phase, () => routineOf(phase, client, acceptance, streams(seed))),
      };
    },
  };
}

/**
 * Begins the phase's routine, and stops when that has ended. It continues after a missed goal, which ends the run only if its
 * property is checked. The routine still yields `stop` there, so that no concurrent routine acts between the miss and the end
 * of the run.
 */
function* driven(phase: Phase, begin: () => Routine): Routine {
  for (;;) {
    phase.routine ??= begin();
    yield phase.routine.next().done === true ? 'stop' : undefined;
  }
}

function* routineOf(
  phase: Phase,
  client: NewClient,
  names: readonly AcceptanceStep[],
  random: Streams,
): Routine {
  const { steps, controls, minority } = phase;
  yield* endFaults(phase);
  // As the first step, the minority goes down before the recovery, which the others must then manage alone.
  const staysDown = names[0] === 'minorityDown';
  if (staysDown)
    yield* loseMinority(phase, random.stream('acceptance/minority').shuffle([...phase.cluster.nodes]));
  if (!(yield* steps.perform([{ name: 'recover', perform: () => recover(phase) }]))) {
    for (const step of names) controls.report({ kind: 'skipped', step });
    return;
  }
  if (staysDown)
    controls.report({ kind: minority.length > 0 ? 'completed' : 'skipped', step: 'minorityDown' });
  controls.start(client.node);
  yield;
  yield* leaveLostBehind(phase, client);
  yield* steps.perform(
    names.slice(staysDown ? 1 : 0).map((name) => ({
      name,
      *perform() {
        // Blank nodes join by themselves, and lost members are evicted, so the membership may have changed.
        yield* settle(phase, { description: 'settling between two steps' });
        // Each step has its own stream, so that it draws the same if the shrinker drops another.
        return yield* STEPS[name](phase, client, random.stream(`acceptance/${name}`));
      },
    })),
  );
}

function unusedKey({ requests }: FaultPlan): number {
  return requests.reduce((unused, { body }) => {
    const request = body as ClusterRequest;
    return 'key' in request ? Math.max(unused, request.key + 1) : unused;
  }, 0);
}
