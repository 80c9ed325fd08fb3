/** Options of a request of a {@link Flow}. */
export interface FlowRequestOptions {
  readonly headers?: Readonly<Record<string, string>>;
  /** A body that is sent as JSON. */
  readonly json?: unknown;
  /** A body that is sent as it is. */
  readonly body?: string;
}

/** The response to a request of a {@link Flow}. */
export interface FlowResponse<Body = unknown> {
  /** The HTTP status, or 0 if there was no response. */
  readonly status: number;
  /** The headers by lower-case name. Repeated headers are joined with commas. */
  readonly headers: Readonly<Record<string, string>>;
  /** The body, which is parsed if it is JSON. */
  readonly body: Body;
}

/**
 * The requests that `lockstep check` experiments with, in a successful order. Export it as `flow` from the system's
 * module. A `url` that is only a path goes to the program that listens.
 *
 * ```ts
 * export const flow: Flow = async (send) => {
 *   const { body } = await send<{ id: string }>('POST', '/orders', { json: { item: 'lamp' } });
 *   await send('DELETE', `/orders/${body.id}`);
 * };
 * ```
 */
export type Flow = (
  send: <Body = unknown>(
    method: string,
    url: string,
    options?: FlowRequestOptions,
  ) => Promise<FlowResponse<Body>>,
) => Promise<unknown>;
