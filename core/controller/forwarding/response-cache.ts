import type { NodeId } from '../../process/process.ts';
import { limitOf } from '../limits.ts';
import { isAtOrBefore } from './forwarding.ts';
import type { ForwardingContext, Requester } from './forwarding.ts';

/** The number of starts of requesters for which a cache remembers what it has evicted. */
const MAX_EVICTED = 256;

/** A response that a leader has sent. */
interface CachedResponse<Response> extends Requester {
  readonly response: Response;
}

/**
 * A leader's cache of recent responses in its term, oldest first. A duplicate request gets the cached response and is
 * not run again, which might undo an operator's later change. Requests for an earlier term are not accepted at all:
 * each carries the term of the leader it was addressed to.
 */
export interface ResponseCache<Response> {
  readonly term: number;
  readonly entries: readonly CachedResponse<Response>[];
  /** For each start of a requester, its latest request whose response has been evicted. */
  readonly evicted: readonly Requester[];
}

/** The empty response cache. */
export const EMPTY_RESPONSE_CACHE = { term: -1, entries: [], evicted: [] } as const;

/** Adds a response of the current term to the cache. */
export function withCachedResponse<Response>(
  cache: ResponseCache<Response>,
  context: ForwardingContext,
  entry: CachedResponse<Response>,
): ResponseCache<Response> {
  const { term } = context;
  const { entries, evicted } = cache.term === term ? cache : EMPTY_RESPONSE_CACHE;
  const [oldest, ...others] = entries;
  return oldest === undefined || entries.length < limitOf('cachedResponses', context)
    ? { term, entries: [...entries, entry], evicted }
    : { term, entries: [...others, entry], evicted: withEvicted(evicted, oldest) };
}

/** Returns the response that was cached for this request in `term`, if there is one. */
export function cachedResponse<Response>(
  cache: ResponseCache<Response>,
  term: number,
  from: NodeId,
  forwardId: number,
): Response | undefined {
  if (cache.term !== term) return undefined;
  return cache.entries.find((each) => each.from === from && each.forwardId === forwardId)?.response;
}

/**
 * Returns whether a request without a cached response may have had one. A leader ignores it, so that a late duplicate does
 * not run again. If it is no duplicate, it times out.
 */
export function mayBeEvicted(cache: ResponseCache<unknown>, term: number, request: Requester): boolean {
  return cache.term === term && cache.evicted.some((newest) => precedes(request, newest));
}

function withEvicted(evicted: readonly Requester[], { from, forwardId }: Requester): readonly Requester[] {
  const request = { from, forwardId };
  if (evicted.some((newest) => precedes(request, newest))) return evicted;
  return [...evicted.filter((each) => !precedes(each, request)), request].slice(-MAX_EVICTED);
}

function precedes(request: Requester, other: Requester): boolean {
  return request.from === other.from && isAtOrBefore(request.forwardId, other.forwardId);
}
