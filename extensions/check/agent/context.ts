import { AsyncLocalStorage } from 'node:async_hooks';

/** The route that a router has matched. */
export interface RouteMatch {
  /** The path of the route in the framework's syntax, without the paths at which its router is mounted. */
  readonly path: unknown;
  /** The values of the parameters in those paths, by name. */
  readonly mountParameters?: ReadonlyMap<string, unknown>;
  /** The application of Express or Koa, or the list of routes of another framework. */
  readonly application?: unknown;
}

/** The request that has caused the running code. */
export interface RequestContext {
  /** The id that the hub has assigned to the request. */
  readonly id: number;
  /** Its method and its path. */
  readonly line: string;
  /** How often it has used each stub that has a state. */
  readonly stubUses: Map<object, number>;
  /**
   * Whether the request is a copy that Lockstep has sent. Code that a copy causes can never reach foreign servers, even
   * after the experiments.
   */
  readonly isCopy: boolean;
  /** Whether the running code belongs to a middleware that has delayed the end of the response. */
  readonly isInEndHook?: true;
  /** Whether its response has been released. A long-lived resource may keep the context after that. */
  isOver: boolean;
  /** The most recent stack of the request in the user's code, with the innermost line first. */
  stack: readonly string[];
  /**
   * The address of a foreign server that the request has used with a protocol other than HTTP and SMTP, or null. Such a
   * request is not copied.
   */
  foreignServer: string | null;
  /** For each router that the request may have passed, a function that tells its match. */
  readonly routers: (() => RouteMatch)[];
}

/** Carries the context of a request through its promises, timers and callbacks. */
export const contexts = new AsyncLocalStorage<RequestContext | undefined>();

/** Creates the context of a request. */
export function newContext(id: number, isCopy: boolean, line = ''): RequestContext {
  return {
    id,
    line,
    stubUses: new Map(),
    isCopy,
    isOver: false,
    stack: [],
    foreignServer: null,
    routers: [],
  };
}

/** The context of the request in progress that has caused the running code, if any. */
export function liveContext(): RequestContext | undefined {
  const context = contexts.getStore();
  return context?.isOver === false ? context : undefined;
}
