import { HELPER_PACKAGE, THEN } from '../../programs/api/compiled-await.ts';

/** A running function, as far as it shows who has started a query. */
export interface RunningFunction {
  readonly file: string;
  readonly name: string;
  /** `generated` is code in a script of the user's that has no source line. */
  readonly author: 'user' | 'generated' | 'library';
}

/** What a piece of work knows about the lazy query that has started it. Its continuations inherit that. */
export interface QueryOrigin {
  /** See `Origin.createdAt`. */
  readonly createdAt: readonly string[] | null | undefined;
  /** Whether a compiler's helper has created its promise. */
  readonly isByHelper: boolean;
}

/** The lines that have created the query whose `then` is running, if there is one. */
let starting: readonly string[] | undefined;

/**
 * Ties a query to the lines that have created it. A lazy query, such as one of Knex, starts when its `then` is called. If
 * `await` is compiled to a generator, the function that awaits it is no longer on the stack by then.
 */
export function startAt(query: { then: (...args: unknown[]) => unknown }, lines: readonly string[]): void {
  const { then: start } = query;
  function then(this: unknown, ...args: unknown[]): unknown {
    const outer = starting;
    starting = lines;
    try {
      return start.apply(this, args);
    } finally {
      starting = outer;
    }
  }
  Reflect.defineProperty(query, 'then', { value: then, writable: true, configurable: true });
}

/** Finds the origin of the running code. `stack` has the innermost function first, and no callers that only await. */
export function queryOriginOf(
  stack: readonly RunningFunction[],
  inherited: QueryOrigin | undefined,
): QueryOrigin {
  const [innermost] = stack;
  const isByHelper = innermost?.author === 'generated' || HELPER_PACKAGE.test(innermost?.file ?? '');
  if (starting !== undefined || stack.some(({ author }) => author === 'user'))
    return { createdAt: starting, isByHelper };
  const startsUnknownQuery = inherited?.isByHelper === true && THEN.test(stack.at(-1)?.name ?? '');
  return { createdAt: startsUnknownQuery ? null : inherited?.createdAt, isByHelper };
}
