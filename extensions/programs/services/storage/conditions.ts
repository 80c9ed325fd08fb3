import type { ServiceAnswer } from '../routes.ts';
import type { StoredObject } from './objects.ts';
import type { StorageRequest } from './request.ts';
import { xmlError } from './xml.ts';

/** Returns the error response for a missing object. */
export const noSuchKey = (): ServiceAnswer => xmlError(404, 'NoSuchKey', 'There is no such key.');

/** Returns the error response for a failed precondition. */
export const preconditionFailed = (): ServiceAnswer =>
  xmlError(412, 'PreconditionFailed', 'A condition of the request does not hold.');

/** Whether a comma-separated list of entity tags, with or without quotes, matches `etag`. */
export function matches(condition: string, etag: string): boolean {
  return condition.split(',').some((tag) => ['*', etag, etag.slice(1, -1)].includes(tag.trim()));
}

/**
 * Evaluates the conditions of a read in the order of RFC 9110, section 13.2.2.
 *
 * @param prefix the prefix of the header names, which a copy uses for the conditions on its source
 */
export function evaluateReadConditions(
  { headers }: StorageRequest,
  { etag, modified }: StoredObject,
  prefix = '',
): 'holds' | 'failed' | 'not-modified' {
  const [match, noneMatch] = [headers[`${prefix}if-match`], headers[`${prefix}if-none-match`]];
  // HTTP dates have whole seconds. A comparison with an absent or invalid date is false.
  const seconds = Math.floor(modified / 1000);
  const date = (name: string): number => Date.parse(headers[`${prefix}${name}`] ?? '') / 1000;
  if (match === undefined ? seconds > date('if-unmodified-since') : !matches(match, etag)) return 'failed';
  if (noneMatch === undefined ? seconds <= date('if-modified-since') : matches(noneMatch, etag))
    return 'not-modified';
  return 'holds';
}

/**
 * Stores an object and returns null if the request's conditions hold. Otherwise returns the error response.
 */
export function writeIfAllowed(
  request: StorageRequest,
  stored: Omit<StoredObject, 'modified'>,
): ServiceAnswer | null {
  const { objects, name, now, headers } = request;
  const { 'if-match': match, 'if-none-match': noneMatch } = headers;
  const before = objects.get(name);
  if (noneMatch !== undefined && noneMatch !== '*')
    return xmlError(501, 'NotImplemented', 'If-None-Match of a write must be *.');
  if (noneMatch !== undefined && before !== undefined) return preconditionFailed();
  if (match !== undefined && before === undefined) return noSuchKey();
  if (match !== undefined && before !== undefined && !matches(match, before.etag))
    return preconditionFailed();
  objects.put(name, { ...stored, modified: now });
  return null;
}
