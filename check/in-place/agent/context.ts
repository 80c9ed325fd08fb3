import { AsyncLocalStorage } from 'node:async_hooks';

/** The request that has caused the running code. */
export interface RequestContext {
  /** The number that the hub has given it. */
  readonly id: number;
  /** Whether Lockstep has sent it. Whatever a copy causes stays cut off from foreign servers, however late. */
  readonly isCopy: boolean;
  /** Whether its response has been released. A long-lived resource may keep the context after that. */
  isOver: boolean;
  /** The lines of the user's code that it has last passed, the innermost first. */
  stack: readonly string[];
  /** A server that it has used, and for which a copy would have no substitute. */
  foreignServer: string | null;
}

/** Carries the context of a request through its promises, timers and callbacks. */
export const contexts = new AsyncLocalStorage<RequestContext | undefined>();

/** Creates the context of a request. */
export function newContext(id: number, isCopy: boolean): RequestContext {
  return { id, isCopy, isOver: false, stack: [], foreignServer: null };
}

/** The context of the request in progress that has caused the running code, if any. */
export function liveContext(): RequestContext | undefined {
  const context = contexts.getStore();
  return context?.isOver === false ? context : undefined;
}
