import { editDistance } from '../../../sim/primitives/values/closest-match.ts';
import type { BadRequest } from './bad-request.ts';

/** The query parameters of the API, each with the other names that a caller may take it to have. */
const OTHER_NAMES = {
  expected: /^(exp|expect(ed|s|ing)?|if|ifmatch|ifequals?|cas|compare|old|prev|previous)(value|val)?$/,
  session: /^(sess|session)(id)?$/,
  sequence: /^(seq|sequence)(id|no|nr|num|number)?$/,
  cluster: /^clusterid$/,
  address: /^addr$/,
  as: /^(role|suffrage|learner|voter)$/,
  to: /^(target|leader|member|node|id|name)$/,
} as const;

/** The name of a query parameter of the API. */
export type Parameter = keyof typeof OTHER_NAMES;

/** A name below this length is one typing error away from too many harmless ones, such as `t` or `ts`. */
const MIN_LENGTH_FOR_ERRORS = 4;

/**
 * Returns an error if a query lacks one of the `known` parameters, but has another that looks like it. Ignoring that one
 * would change what the request does: a write would lose its condition, for example. Other unknown parameters, such as
 * cache busters, are harmless.
 */
export function misspelledParameter(query: URLSearchParams, known: readonly Parameter[]): BadRequest | null {
  for (const written of query.keys()) {
    if (known.some((name) => name === written)) continue;
    const meant = known.find((name) => !query.has(name) && looksLike(written, name));
    if (meant !== undefined)
      return {
        status: 400,
        code: 'UNKNOWN_PARAMETER',
        message: `there is no parameter '${written}': did you mean ${meant}?`,
      };
  }
  return null;
}

function looksLike(written: string, name: Parameter): boolean {
  // The prefix remains of an ampersand that was escaped for HTML.
  const letters = written.toLowerCase().replaceAll(/^amp;|[^a-z]/g, '');
  if (letters === name || OTHER_NAMES[name].test(letters)) return true;
  return (
    name.length >= MIN_LENGTH_FOR_ERRORS &&
    Math.abs(letters.length - name.length) <= 1 &&
    editDistance(letters, name) <= 1
  );
}
