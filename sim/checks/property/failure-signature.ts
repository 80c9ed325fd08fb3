import type { Violation } from './violation.ts';
import { asText, signatureOf, withCause } from './signature.ts';

/** The start of the description of an unhandled `error` event. Its articles are no names of nodes. */
export const UNHANDLED_EVENT = "an 'error' event without a listener";

/** What a run knows about a violation, beside its fields. */
export interface SignatureContext {
  /** See `System.instances`. */
  readonly instances: readonly (readonly string[])[];
  /** For a thrown error: the call chain, as `LocatedError.places` has it. */
  readonly places?: string | undefined;
}

/**
 * Returns the signature by which campaigns group a violation, and users accept it. It has all that is known of the cause,
 * and does not depend on which instance of a process plays which role.
 */
export function failureSignature(
  violation: Pick<Violation, 'property' | 'node' | 'message' | 'evidence' | 'pattern' | 'cause'>,
  { instances, places }: SignatureContext,
): string {
  const { property, node, message, evidence, pattern } = withCause(violation);
  const numbered = numberedNames(instances);
  const signature = signatureOf({
    property,
    node: node === null ? null : (numbered.get(node) ?? node),
    message: replaceNames(asText(message), numbered),
    ...(evidence !== undefined && { evidence }),
    ...(pattern !== undefined && { pattern: replaceNames(asText(pattern), numbered) }),
  });
  const thrower = INNERMOST_FUNCTION.exec(places ?? '')?.[1];
  // Bundlers and the Go compiler number functions.
  return withSortedClauses(signature) + (thrower === undefined ? '' : ` | in ${thrower.replace(/\d+/g, '')}`);
}

/** Matches the function at the start of a call chain. An anonymous one has only a position. */
const INNERMOST_FUNCTION = /^(\S+) \(/;

/** Maps each instance to the name of the first one with a number, which {@link signatureOf} then masks. */
function numberedNames(instances: SignatureContext['instances']): ReadonlyMap<string, string> {
  return new Map(
    instances.flatMap((names) => names.map((name) => [name, `${(names[0] ?? name).replace(/\d+$/, '')}1`])),
  );
}

function replaceNames(text: string, replacements: ReadonlyMap<string, string>): string {
  const names = [...replacements.keys()]
    .filter((name) => text.includes(name))
    .sort((a, b) => b.length - a.length)
    .map((name) => RegExp.escape(name));
  if (names.length === 0) return text;
  const wholeName = new RegExp(`(?<![\\p{L}\\p{N}_])(?:${names.join('|')})(?![\\p{L}\\p{N}_])`, 'gu');
  return text
    .split(UNHANDLED_EVENT)
    .map((part) => part.replace(wholeName, (name) => replacements.get(name) ?? name))
    .join(UNHANDLED_EVENT);
}

/** A clause about one node, in a signature: its masked name, and the words up to the next clause or punctuation. */
const CLAUSE = String.raw`[\p{L}_.@-]+#(?:(?! and [\p{L}_.@-]+#)[^,;.\n])*`;
const SEPARATOR = String.raw`, and |[,;] | and (?=[\p{L}_.@-]+#)`;
const CLAUSES = new RegExp(`(?<![\\p{L}_.@-])${CLAUSE}(?:(?:${SEPARATOR})${CLAUSE})+`, 'gu');

/**
 * Sorts each list of clauses about nodes, because messages list them in the order of the nodes. A clause is kept at most
 * twice: two leaders differ from one, but four followers do not differ from two.
 */
function withSortedClauses(signature: string): string {
  return signature.replace(CLAUSES, (list) =>
    list
      .split(new RegExp(SEPARATOR, 'u'))
      .sort()
      .filter((clause, at, all) => clause !== all[at - 2])
      .join(', '),
  );
}
