import { asSent, contentOf } from '../content.ts';
import { Router } from '../routes.ts';
import type { Routes } from '../routes.ts';

/** Calls the routes of a mock directly, without a simulation. */
export function routeCaller<State>(routes: Routes<State>, state: State) {
  const router = new Router(routes);
  const ids = new Map<string, number>();
  const mock = {
    state,
    now: Date.UTC(2026, 0, 1),
    webhooks: [] as unknown[],
    /** `line`: `'GET /v1/charges?limit=2'` */
    call(line: string, body: string | Buffer = '', headers: Record<string, string> = {}) {
      const [method = '', path = '', search = ''] = line.split(/[ ?]/);
      const found = router.find(method, path);
      if (found === null) throw new Error(`no route for ${line}`);
      const bytes = Buffer.from(body);
      const response = asSent(
        found.route({
          ...{ method, path, search, headers, bytes, state, params: found.params, now: mock.now },
          query: Object.fromEntries(new URLSearchParams(search)),
          body: contentOf(bytes, headers['content-type']),
          id: (prefix = '') => `${prefix}${ids.set(prefix, (ids.get(prefix) ?? 0) + 1).get(prefix)}`,
          webhook: (event) => mock.webhooks.push(structuredClone(event)),
        }),
      );
      const { status, headers: sent } = response;
      return { status, headers: sent, body: contentOf(response.bytes, sent['content-type']) };
    },
  };
  return mock;
}
