import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import { withLastingLoss } from '../../runs/input/stated-network.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { SECOND } from '../../primitives/clock/micros.ts';
import { withDrawnSteps, withoutFaultSteps } from '../acceptance/steps.ts';
import { operationsOf } from '../declaration.ts';
import type { ParsedConsensus } from '../declaration.ts';
import { isPlannedOperation } from '../operations.ts';
import { withAimedFaults } from './aimed-faults.ts';
import { followingLeader } from './aimed-requests.ts';
import type { Receivers } from './aimed-requests.ts';
import { hasOperator, withOperator } from './operator-plan.ts';
import { commonBodies } from './write-source.ts';
import type { WriteSource } from './write-source.ts';

/** The number of disk operations that may take as long as one message. A library needs several to save an entry. */
const OPERATIONS_PER_MESSAGE = 4;

/** The pace of an operator who does not know the election timeout. */
const ASSUMED_TIMEOUT = 3 * SECOND;

/** What a system leaves to the generator in one run. */
export interface Latitude {
  /** The kinds of fault that it allows. */
  readonly kinds: readonly FaultOption[];
  /** Whether it has listed them, so that the drawn faults must stay. */
  readonly isListed: boolean;
  /** Whether the drawn faults follow a pattern of their own. */
  readonly hasPattern: boolean;
  /** Whether the faults may end before the planned time. */
  readonly mayEndEarly: boolean;
  /** Whether it has stated the loss of its network, which then lasts for the whole run. */
  readonly statesLoss: boolean;
}

/** Aims a generated input at the leader, at elections and at an operator's procedures, and gives it an acceptance phase. */
export function aimedInput(
  input: SystemInput,
  {
    declared,
    writes,
    ...receivers
  }: Receivers & { readonly declared: ParsedConsensus; readonly writes: WriteSource | null },
  { kinds, isListed, hasPattern, mayEndEarly, statesLoss }: Latitude,
): SystemInput {
  const { members, requests } = receivers;
  const { electionTimeout: timeout = ASSUMED_TIMEOUT } = declared;
  const operations = operationsOf(declared);
  const following = followingLeader(withFittingDisks(statesLoss ? input : withEndingLoss(input)), receivers);
  const aimed =
    operations.length > 0 && hasOperator(input.seed)
      ? withOperator(
          following,
          { operations, kinds, writes, timeout, latency: input.profile.network.latency[1] },
          { mayEndEarly, keepsFaults: isListed },
        )
      : withAimedFaults(following, {
          kinds: isListed || hasPattern ? [] : kinds,
          members,
          bodies: commonBodies(members, requests),
          showsCommits: declared.applied !== undefined,
        });
  const whole = withDrawnSteps(aimed, operations, writes !== null);
  return kinds.includes('isolate') || kinds.includes('partition') ? whole : withoutFaultSteps(whole);
}

/**
 * Completes the result of a system's own generator. One that replaces the requests means those of clients, so the
 * operations stay. One that replaces the faults gets no others in the acceptance phase, and one that changes the loss
 * has stated it.
 */
export function afterCustomGenerator(drawn: SystemInput, custom: SystemInput): SystemInput {
  if (custom === drawn || drawn.acceptanceSteps === undefined) return custom;
  const { faults, requests } = custom.plan;
  const lost = requests.some(({ body }) => isPlannedOperation(body))
    ? []
    : drawn.plan.requests.filter(({ body }) => isPlannedOperation(body));
  const { network } = custom.profile;
  const whole = {
    ...custom,
    ...(network.loss !== drawn.profile.network.loss && {
      profile: { ...custom.profile, network: withLastingLoss(network) },
    }),
    plan: { faults, requests: [...requests, ...lost].toSorted((a, b) => a.at - b.at) },
  };
  const drawnFaults = drawn.plan.faults.filter(({ at }) => at < drawn.span.chaos);
  const keepsFaults = drawnFaults.length > 0 && drawnFaults.every((fault) => faults.includes(fault));
  return keepsFaults ? whole : withoutFaultSteps(whole);
}

/**
 * Raft needs both messages and saves to be far quicker than its election timeout. A system states only the network's latency, so
 * that also limits the disks. Slower ones come as faults.
 */
function withFittingDisks(input: SystemInput): SystemInput {
  const { network, disk } = input.profile;
  const limit = Math.floor(network.latency[1] / OPERATIONS_PER_MESSAGE);
  const latency = [Math.min(disk.latency[0], limit), Math.min(disk.latency[1], limit)] as const;
  return { ...input, profile: { ...input.profile, disk: { ...disk, latency } } };
}

/** Each further loss doubles the backoff of a connection, which then outlasts any limit in some seed. */
function withEndingLoss(input: SystemInput): SystemInput {
  const { network } = input.profile;
  if (network.loss === 0) return input;
  return { ...input, profile: { ...input.profile, network: { ...network, lossEndsWithFaults: true } } };
}
