import type { Micros } from '../../primitives/clock/micros.ts';
import { closestMatch } from '../../primitives/values/closest-match.ts';
import { isClaimId } from './claim.ts';
import { defineExcuse } from './excuse.ts';

/**
 * A known kind of failure, or a cause of an incomplete result, that is counted and does not affect the verdict.
 *
 * ```ts
 * const known: AcceptedFailure = { failure: 'one-holder | all | any# holds it too', reason: 'See ticket 12.' };
 * ```
 */
export interface AcceptedFailure {
  /** The id of the failure or the cause, as its report shows it. */
  readonly failure: string;
  /** Why it is accepted. It must not be empty. */
  readonly reason: string;
}

/** What became of an accepted failure in one run. */
export interface AcceptedResult extends AcceptedFailure {
  /** Its first occurrence. Absent if the run did not have it. */
  readonly first?: {
    readonly atMicros: Micros;
    readonly message: string;
    /** Set if the run could not continue, so that it is evidence for no property. */
    readonly endsRun?: true;
  };
  /** The signatures with a cause that this entry has matched, although it names none. Absent if there are none. */
  readonly narrower?: readonly string[];
}

/** An entry of the option `accept` names the failure. It counts once for each run and kind of failure. */
export const ACCEPTED_FAILURE = defineExcuse({ effect: 'exempt', cause: 'as an accepted failure' });

/** Matches a signature, and captures its property and its description. */
const SIGNATURE = /^(\S.*?) \| .*? \| (.*)$/s;

const COPY_IT = "copy the entry from the failure's report";

/** Returns the id of the property that an accepted failure violates, or '' for an entry that names no violation. */
export function acceptedProperty({ failure }: Pick<AcceptedFailure, 'failure'>): string {
  return isClaimId(failure) ? '' : (SIGNATURE.exec(failure)?.[1] ?? '');
}

/** Returns the first error in the option `accept`, which may come from untyped JavaScript, or null. */
export function validateAccept(accept: unknown): string | null {
  if (!Array.isArray(accept)) return 'accept must be a list of { failure, reason }';
  const known = new Set<string>();
  for (const [at, entry] of (accept as readonly unknown[]).entries()) {
    const name = `accept[${at}]`;
    if (typeof entry !== 'object' || entry === null) return `${name} must be { failure, reason }: ${COPY_IT}`;
    const { failure, reason, ...others } = entry as Readonly<Record<string, unknown>>;
    const [unknown] = Object.keys(others).sort();
    if (unknown !== undefined) return `${name} has no field '${unknown}'; available: failure, reason`;
    const description = typeof failure === 'string' ? descriptionOf(failure) : undefined;
    if (typeof failure !== 'string' || description === undefined)
      return `${name}.failure must be the signature of a failure: ${COPY_IT}`;
    if (/\d/.test(description))
      return `${name}.failure can match no failure, because a signature has # for each number: ${COPY_IT}`;
    if (typeof reason !== 'string' || reason.trim() === '')
      return `${name} needs a reason: say why ${isClaimId(failure) ? 'this' : `this failure of ${acceptedProperty({ failure })}`} is accepted`;
    if (known.has(failure)) return `${name} repeats an earlier failure of the list`;
    known.add(failure);
  }
  return null;
}

/** Returns the part of an id whose numbers are all masked, or undefined if the text is no id. */
function descriptionOf(failure: string): string | undefined {
  return isClaimId(failure) ? '' : SIGNATURE.exec(failure)?.[2];
}

/** Returns the error for the first accepted failure whose property does not exist, or null. */
export function validateAcceptedProperties(
  accept: readonly AcceptedFailure[],
  ids: readonly string[],
): string | null {
  const unknown = accept.map(acceptedProperty).find((id) => id !== '' && !ids.includes(id));
  if (unknown === undefined) return null;
  const nearest = closestMatch(unknown, ids);
  return `there is no property '${unknown}'; ${nearest === null ? 'remove that entry' : `did you mean ${nearest}?`}`;
}
