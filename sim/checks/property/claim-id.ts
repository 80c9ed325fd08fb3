import type { ObligationResult } from './obligations.ts';
import { normalizeMessage } from './signature.ts';

/* The ids by which `accept` names what is no violation of a property. Users store them, so they must stay the same. */

/** The start of the id of a gap: something that was not tested, or not decided. */
export const UNCHECKED = 'unchecked ';

/** The start of the id of something that a run was seen to do wrong. */
const OBSERVED = 'observed ';

/** Matches the line and column after the name of a source file, which change with each edit. */
const POSITION = /(?<=\.(?:[cm]?[jt]sx?|go)):\d+(?::\d+)?/g;

/** Returns the id of a gap. A subject that can have several causes needs its `reason`, whose numbers are masked. */
export function gapId(subject: string, reason?: string): string {
  const cause = reason === undefined ? '' : `, ${normalizeMessage(reason)}`;
  return `${UNCHECKED}${subject.replace(POSITION, '')}${cause}`;
}

/** Returns the id of an obligation that no run has met. A suspicion keeps its id when it is confirmed. */
export function obligationId({ id, reason, isFinal, isFailure, suspicion }: ObligationResult): string {
  if (isFailure === true || suspicion !== undefined) return `${OBSERVED}${id.replace(POSITION, '')}`;
  return gapId(id, isFinal === true ? reason : undefined);
}

/** Whether an entry of `accept` has one of these ids, and not the signature of a violation. */
export function isClaimId(failure: string): boolean {
  return failure.startsWith(UNCHECKED) || failure.startsWith(OBSERVED);
}
