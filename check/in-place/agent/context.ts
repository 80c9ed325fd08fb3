import { AsyncLocalStorage } from 'node:async_hooks';

/** The request that has caused the running code. */
export interface RequestContext {
  /** The id that the hub has assigned to the request. */
  readonly id: number;
  /**
   * Whether the request is a copy that Lockstep has sent. Code that a copy causes can never reach foreign servers, even
   * after the experiments.
   */
  readonly isCopy: boolean;
  /** Whether its response has been released. A long-lived resource may keep the context after that. */
  isOver: boolean;
  /** The most recent stack of the request in the user's code, with the innermost line first. */
  stack: readonly string[];
  /**
   * The address of a foreign server that the request has used with a protocol other than HTTP and SMTP, or null. Such a
   * request is not copied.
   */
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
