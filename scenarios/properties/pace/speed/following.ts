import { hasEntry } from '../../tracking/log-reading.ts';
import { isAddressee, sentIn } from '../../tracking/steps/step.ts';
import type { MessageOf, Step } from '../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';

/**
 * Checks writes-are-prompt, reads-are-prompt and catch-up-is-prompt at a follower: in the step of its arrival, an
 * append or a snapshot gets a response that confirms it, and what matches the log is acknowledged, and committed as far
 * as the leader says. A blank or removed node is exempt, and so is a message of an older term or for another
 * incarnation.
 */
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
