import { serializeResponse, parseBody } from '../content.ts';
import { Router } from '../routes.ts';
import type { Routes } from '../routes.ts';

/** A mock service whose routes are called directly, without a simulation. */
export interface RouteCaller<State> {
  readonly state: State;
  now: number;
  readonly webhooks: unknown[];
  /** Calls the route for a request line such as `'GET /v1/charges?limit=2'`. */
  readonly call: (
    line: string,
    body?: string | Buffer,
    headers?: Record<string, string>,
  ) => { status: number; headers: Readonly<Record<string, string>>; body: unknown };
}

/** Calls the routes of a mock directly. */
export function routeCaller<State>(routes: Routes<State>, state: State): RouteCaller<State> {
  const router = new Router(routes);
  const ids = new Map<string, number>();
  const mock: RouteCaller<State> = {
    state,
    now: Date.UTC(2026, 0, 1),
    webhooks: [],
    call(line, body = '', headers = {}) {
      const [method = '', path = '', search = ''] = line.split(/[ ?]/);
      const found = router.find(method, path);
      if (found === null) throw new Error(`no route for ${line}`);
      const bytes = Buffer.from(body);
      const response = serializeResponse(
        found.route({
          method,
          path,
          search,
          headers,
          bytes,
          state,
          params: found.params,
          now: mock.now,
          query: Object.fromEntries(new URLSearchParams(search)),
          body: parseBody(bytes, headers['content-type']),
          id: (prefix = '') => `${prefix}${ids.set(prefix, (ids.get(prefix) ?? 0) + 1).get(prefix)}`,
          webhook: (event) => mock.webhooks.push(structuredClone(event)),
        }),
      );
      const { status, headers: sent } = response;
      return { status, headers: sent, body: parseBody(response.bytes, sent['content-type']) };
    },
  };
  return mock;
}
