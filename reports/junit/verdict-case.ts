import { formatBlocking } from '../verdict/verdict-texts.ts';
import { resultOf } from '../verdict/verdict.ts';
import type { Verdict } from '../verdict/verdict.ts';
import type { JunitOutcome } from './junit-suite.ts';

/**
 * The outcome of a suite's case `completed`. It passes only if the verdict is complete, and is an error if the lack of
 * evidence fails the command.
 */
export function completedOutcome(
  verdict: Verdict,
  requiresComplete: boolean,
  message: string,
  text = formatBlocking(verdict).join('\n'),
): JunitOutcome {
  if (verdict.observed.length > 0) return { kind: 'failure', type: 'observed', message, text };
  if (verdict.isComplete) return { kind: 'held' };
  const result = resultOf(verdict, requiresComplete);
  return result === 'passed' || result === 'violated'
    ? { kind: 'skipped', why: message }
    : { kind: 'error', type: result, message, text };
}
