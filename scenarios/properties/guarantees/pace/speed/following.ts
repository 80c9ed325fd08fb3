// Properties: writes-are-prompt and catch-up-is-prompt, at a member that stores and applies entries.
import { hasEntry } from '../../../tracking/log-reading.ts';
import { isAddressee, sentIn } from '../../../tracking/steps/step.ts';
import type { MessageOf, Step } from '../../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';

/** Checks that a member responds to an append or a snapshot at once, with all that the leader needs to go on. */
export function checkFollowing(
  step: Step,
  input: MessageOf<'append' | 'snapshot'>,
  verdicts: Verdicts,
): void {
  const { before, after } = step;
  if (!isAddressee(step, input) || input.term < before.durable.term) return;
  const response = sentIn(step, 'append-response', step.from);
  if (response === undefined) {
    verdicts.fail('writes-are-prompt', step, `does not respond to the ${input.kind} of a leader`);
    return;
  }
  if (response.sentAt < input.sentAt || response.round < input.round)
    verdicts.fail('reads-are-prompt', step, 'responds without confirming the message of its leader');
  if (input.kind === 'snapshot' || !response.success) verdicts.checks['catch-up-is-prompt'].add();
  else if (input.entries.length > 0) verdicts.checks['writes-are-prompt'].add();
  if (input.kind === 'snapshot') {
    if (!response.success || response.index < input.snapshot.index)
      verdicts.fail('catch-up-is-prompt', step, 'does not install and acknowledge a snapshot');
    return;
  }
  const last = input.prevIndex + input.entries.length;
  if (!response.success) {
    if (hasEntry(before.durable, input.prevIndex, input.prevTerm))
      verdicts.fail('writes-are-prompt', step, 'rejects an append that matches its log');
  } else if (response.index < last) {
    verdicts.fail('writes-are-prompt', step, `acknowledges only entry ${response.index} of ${last}`);
  } else if (after.commit < Math.min(input.commit, last)) {
    verdicts.fail('writes-are-prompt', step, "does not adopt its leader's commit index");
  }
}

/** Checks that a member applies a whole batch when entries are committed, and again whenever its timer fires. */
export function checkApplying(step: Step, verdicts: Verdicts): void {
  const { before, after } = step;
  if (after.replica.applied >= after.commit || after.durable.removed) return;
  if (before.replica.applied < before.commit && step.cause !== 'apply timer') return;
  const { applyDelay, maxApplyBatch } = after.fixed.options;
  // The only voter can commit again in the same step, and those entries may wait for the next batch.
  const committed = step.cause === 'apply timer' ? before.commit : after.commit;
  if (applyDelay === 0 || after.replica.applied < Math.min(committed, before.replica.applied + maxApplyBatch))
    verdicts.fail(
      'steps-wait-for-nothing',
      step,
      `does not apply the committed entry ${after.replica.applied + 1}`,
    );
}
