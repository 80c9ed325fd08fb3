import { ACTOR, SECOND } from '../../../../sim/index.ts';
import type { Micros, Stream } from '../../../../sim/index.ts';
import type { ScenarioAction } from '../../../input/file/scenario.ts';
import { generateFault } from '../single-fault.ts';
import type { FeatureContext, Opening } from './feature.ts';
import { delayMessages } from './late-messages.ts';

/** The time by which the faults that disturb a bootstrap have ended. */
export const FORMATION_FAULTS_END: Micros = 8 * SECOND;

const LONGEST_FAULT: Micros = 3 * SECOND;
const SLOW_PERIOD: Micros = FORMATION_FAULTS_END - LONGEST_FAULT;
const KINDS = ['crash', 'isolate', 'partition', 'cut', 'clog', 'pause', 'lossy', 'duplicate'] as const;

/** The opening in which blank nodes compete to bootstrap the cluster under faults, and then get time to finish. */
export const CONTESTED_BOOTSTRAP: Opening = {
  length: FORMATION_FAULTS_END + 6 * SECOND,
  actions: disturbBootstrap,
};

/** The opening in which the operator bootstraps one node, and the others join it one after another. */
export const MANUAL_BOOTSTRAP: Opening = {
  length: 10 * SECOND,
  actions({ voters }, stream) {
    const init = { kind: 'init', node: stream.pick(voters) } as const;
    const at = stream.int(1, 2 * SECOND);
    // An impatient operator repeats the request.
    return [at, at + stream.int(1, 4 * SECOND)].map((time) => ({ at: time, operator: init }));
  },
};

function disturbBootstrap(context: FeatureContext, stream: Stream): readonly ScenarioAction[] {
  // There is no leader yet, and a trigger that has not fired would disturb the episodes.
  const early = { ...context, spares: [], atLeader: 0, armed: 0, lasts: [1, LONGEST_FAULT] as const };
  const faults = Array.from({ length: stream.int(0, 6) }, () => {
    const kind = stream.pick(KINDS);
    // The first attempt takes a few round trips, so most faults come early.
    const at = stream.int(0, stream.pick([SECOND, SLOW_PERIOD]));
    return generateFault(early, kind, at, stream);
  }).flat();
  // Ballots compete only if their messages take longer than the backoff.
  const slowShare = stream.pick([0, 0.5, 1]);
  const stragglers = context.voters.filter(() => stream.chance(slowShare));
  return [
    ...faults,
    ...stragglers.flatMap((node) => delayMessages(node, 0, SLOW_PERIOD, LONGEST_FAULT, stream)),
    // A node that has promised may be an initial member, so it must not create a cluster of its own.
    {
      at: 0,
      after: { state: 'founding-promise', within: SLOW_PERIOD },
      operator: { kind: 'init', node: ACTOR },
    },
  ];
}
