import type { ControllerMessage, ControllerState } from '../../../../core/controller/index.ts';

import { isFreeToChange, sentIn } from '../../tracking/steps/step.ts';
import type { Cause, Step } from '../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';

type Kind = ControllerMessage['kind'];
type Membership = ControllerState['membership'];

/** The messages to which every controller responds, with the possible responses. */
const RESPONSES: ReadonlyMap<Cause, readonly Kind[]> = new Map<Cause, readonly Kind[]>([
  ['hello', ['hello-answer']],
  ['gossip-ping', ['gossip-ack']],
  ['gossip-ping-request', ['gossip-ping', 'gossip-ack']],
  ['founding-chosen', ['founding-chosen-ack']],
  ['join-check', ['join-finding']],
  ['join-bind', ['join-bound', 'join-not-bound']],
]);

/** The requests that a controller serves from its own state. */
const QUERIES: ReadonlySet<Cause> = new Set<Cause>(['connect', 'http', 'list-controllers', 'list-members']);

/**
 * Checks controllers-are-prompt: a controller responds to a query or a probe, and forwards, begins, continues and
 * confirms a join or an operator's request, in the step that makes it possible. No fault exempts a step. A message from
 * itself or another deployment needs no response. A change may wait for a transfer, another change, a full queue or the
 * first commit of a term.
 */
export function checkControllerWork(
  step: Step,
  was: ControllerState,
  is: ControllerState,
  verdicts: Verdicts,
): void {
  const { cause } = step;
  const isFrequent = cause === 'heartbeat' || cause === 'append' || cause === 'append-response';
  const omission =
    (isFrequent ? null : missingResponse(step, was)) ??
    (was.membership.joining === is.membership.joining ? null : missingJoinStep(step, was, is)) ??
    (was.membership.operating === is.membership.operating ? null : missingOperation(step, was, is)) ??
    (step.before.commit === step.after.commit ? null : missingResult(is));
  if (!isFrequent) verdicts.checks['controllers-are-prompt'].add();
  if (omission !== null) verdicts.fail('controllers-are-prompt', step, omission);
}

function missingResponse(step: Step, was: ControllerState): string | null {
  const { cause, input, from } = step;
  if (input === null) return null;
  if (QUERIES.has(cause))
    return step.responses.length > 0 ? null : `does not respond to the query '${cause}'`;
  if (
    cause === 'sync-request' &&
    was.status.view !== null &&
    sentIn(step, 'sync-response', from) === undefined
  )
    return 'does not send its view to a member that asks for it';
  const responses = RESPONSES.get(cause);
  if (responses === undefined || responses.some((kind) => sentIn(step, kind, -1) !== undefined)) return null;
  const isForeign = 'deployment' in input && input.deployment !== was.fixed.settings.discovery.deployment;
  return isForeign || from === step.node ? null : `does not respond to the message '${cause}'`;
}

function missingJoinStep(step: Step, was: ControllerState, is: ControllerState): string | null {
  const before = was.membership.joining;
  const after = is.membership.joining;
  if (isUnsent(step, 'join-ask', before.forwarding, after.forwarding))
    return 'does not forward a join to the leader';
  for (const { node, ticket } of after.leading.unbound) {
    const isNew = !before.leading.unbound.some((each) => each.ticket === ticket);
    if (isNew && node !== step.node && sentIn(step, 'join-bind', node) === undefined)
      return 'does not tell a new member that its entry is committed';
  }
  const { job } = after.leading;
  if (job === null || job.params.node === step.node) return null;
  if (job.join === before.leading.job?.join && job.step === before.leading.job.step)
    return completesStep(step, job)
      ? `stays in the step '${job.step}' of a join after the node's response`
      : null;
  if (job.step === 'binding') return null;
  const hasBegun =
    job.step === 'entry'
      ? step.after.configuration !== step.before.configuration || !isFreeToChange(step.before)
      : sentIn(step, job.step === 'reservation' ? 'join-reserve' : 'join-check', job.params.node) !==
        undefined;
  return hasBegun ? null : `does not begin the step '${job.step}' of a join`;
}

function completesStep(
  { input, from }: Step,
  job: NonNullable<Membership['joining']['leading']['job']>,
): boolean {
  if (from !== job.params.node) return false;
  if (input?.kind === 'join-finding') return input.join === job.join && input.finding.layer === job.step;
  return input?.kind === 'join-reserved' && input.join === job.join && job.step === 'reservation';
}

function missingOperation(step: Step, was: ControllerState, is: ControllerState): string | null {
  const before = was.membership.operating;
  const after = is.membership.operating;
  if (isUnsent(step, 'operate-ask', before.forwarding, after.forwarding))
    return "does not forward an operator's request to the leader";
  const isIdle = after.serving.operations.some(
    ({ token, waiting, lacksVoters, hasChangedConfiguration }) =>
      token >= before.serving.count && !waiting && !lacksVoters && !hasChangedConfiguration,
  );
  return isIdle && isFreeToChange(step.before) && isFreeToChange(step.after)
    ? "does not begin an operator's request"
    : null;
}

type Forwarding = Membership['joining' | 'operating']['forwarding'];

/** Returns whether a step has learned of a request, or of a later leader for one, and has not sent it there. */
function isUnsent(step: Step, kind: Kind, before: Forwarding, after: Forwarding): boolean {
  if (
    after.pending.some(({ hintedLeader, hintedTerm, sentTerm }) => hintedLeader >= 0 && hintedTerm > sentTerm)
  )
    return true;
  const { leader } = step.after;
  if (after.count === before.count || leader < 0 || leader === step.node) return false;
  return after.pending.length > before.pending.length && sentIn(step, kind, leader) === undefined;
}

function missingResult({
  raft,
  cluster,
  membership: { joining, operating },
}: ControllerState): string | null {
  if (joining.forwarding.pending.length + operating.forwarding.pending.length === 0) return null;
  const { index } = raft.configuration;
  const isComplete = [...joining.forwarding.pending, ...operating.forwarding.pending].some(
    (each) => each.cluster === cluster && each.succeededAt >= 0 && each.succeededAt <= index,
  );
  return isComplete && index <= raft.commit && !raft.durable.removed
    ? 'does not respond to a request whose result it has committed'
    : null;
}
