import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { SECOND, defineSystem } from '../../../sim/index.ts';
import type { Excuse, Fault, SystemParts } from '../../../sim/index.ts';
import { postgres } from '../databases/postgres/postgres.ts';
import { QUERY_FAILS } from '../databases/shared/invariants.ts';
import { httpClient } from '../runtime/program.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { NEVER_STARTED } from './programs-restart.ts';
import { ABANDONED_EARLY, CUT_OFF } from './ready-made/answers-monitor.ts';
import { UNREADABLE, converges } from './ready-made/converges.ts';
import { SEVERAL_VALUES, linearizableStore } from './ready-made/linearizable-store.ts';
import { LONG_AFTER_FAULTS, NEVER_READY } from './ready-made/no-server-errors.ts';
import { STILL_THROTTLED } from './ready-made/throttled-requests.ts';
import { WAIT_GIVEN_UP } from './recovery/recovery-wait.ts';
import { MAY_BE_INTENDED } from './recovery/stranded-requests.ts';

/* Each of these programs is correct, but a run cannot tell it from a faulty one. So its check is undecided, and does not fail. */

const serving = (handler: string, before = ''): string =>
  `const sleep = (seconds) => new Promise((resolve) => setTimeout(resolve, 1000 * seconds));
  let count = 0; ${before};
  (await import('node:http')).createServer(async (request, response) => { count += 1; ${handler} }).listen(80);`;

const GET = { url: 'http://app/' };
const PAUSE = { kind: 'pause', node: 'app', for: SECOND } as const;
const PG = JSON.stringify(createRequire(import.meta.url).resolve('pg'));

interface Case {
  readonly app: string;
  readonly parts?: (app: ReturnType<typeof programWith>) => Partial<SystemParts>;
  /** The faults, by second. */
  readonly faults?: Readonly<Record<number, Fault>>;
  /** The seconds at which the request is sent. Null leaves the requests to the system. */
  readonly times?: readonly number[] | null;
  readonly request?: { readonly node: string; readonly body: unknown };
}

const CALL = { node: 'app', body: { call: 'work' } };

it.each<[string, Excuse, Case]>([
  [
    'warms up for a day',
    NEVER_READY,
    {
      app: serving('response.writeHead(performance.now() < 86_400_000 ? 503 : 200).end()'),
      times: [2, 3, 7],
    },
  ],
  [
    'sheds load once, long after a fault',
    LONG_AFTER_FAULTS,
    {
      app: serving('response.writeHead(count === 4 ? 503 : 200).end()'),
      faults: { 5: PAUSE },
      times: [2, 3, 10, 45, 55],
    },
  ],
  [
    'has a monthly quota',
    STILL_THROTTLED,
    {
      app: serving('response.writeHead(count > 2 ? 429 : 200).end()'),
      faults: { 5: PAUSE },
      times: [2, 3, 7, 61, 62],
    },
  ],
  [
    'stops a slow handler when its client has left',
    ABANDONED_EARLY,
    { app: serving('if (count === 2) await sleep(10); if (!response.destroyed) response.end()') },
  ],
  [
    'has a slow call when its machine loses power',
    CUT_OFF,
    {
      app: `let count = 0;
        export const work = () => new Promise((resolve) => setTimeout(resolve, ++count === 2 ? 40_000 : 0, true));`,
      request: CALL,
      times: [2, 3, 4, 55],
      faults: { 29: { kind: 'crash', node: 'app', for: SECOND / 2 } },
    },
  ],
  [
    'lets a call wait for the next one',
    MAY_BE_INTENDED,
    {
      app: `let partner = null;
        export const work = () => new Promise((resolve) => {
          if (partner === null) return void (partner = resolve);
          partner(true); resolve(true); partner = null;
        });`,
      request: CALL,
      times: [2, 7],
    },
  ],
  [
    'works off a backlog for over an hour',
    WAIT_GIVEN_UP,
    {
      app: serving(
        'if (count > 2) await (queue = queue.then(() => sleep(8))); response.end()',
        'let queue = Promise.resolve()',
      ),
      faults: { 5: PAUSE },
      times: [2, 3, ...Array.from({ length: 500 }, () => 7), 61, 62],
    },
  ],
  [
    'has an optional worker whose server the system lacks',
    NEVER_STARTED,
    {
      app: serving('response.end()'),
      parts: (app) => ({
        nodes: {
          app,
          ann: httpClient(),
          worker: programWith("await fetch('http://app:81/').catch(() => process.exit(1))"),
        },
      }),
    },
  ],
  [
    'returns the history of a key',
    SEVERAL_VALUES,
    {
      app: `const all = {};
        export const set = (key, value) => void (all[key] ??= []).push(value);
        export const get = (key) => ({ latest: all[key]?.at(-1) ?? null, previous: all[key]?.at(-2) ?? null });`,
      parts: (app) => ({
        nodes: { app },
        requests: {},
        properties: [linearizableStore({ write: 'set', read: 'get' })],
      }),
      times: null,
    },
  ],
  [
    'has a witness that serves no reads',
    UNREADABLE,
    {
      app: 'export const get = () => 1;',
      parts: (app) => ({
        nodes: {
          app,
          copy: app,
          witness: programWith("export const get = () => { throw new Error('no data'); };"),
        },
        requests: {},
        defaultProperties: false,
        properties: [converges({ read: 'get' })],
      }),
      times: null,
    },
  ],
  [
    'creates its table on first use',
    QUERY_FAILS,
    {
      app: serving(
        "if (request.method === 'POST') await pool.query('create table if not exists sales (n int)'); response.end()",
        `const pool = new (await import(${PG})).default.Pool({ host: 'db', user: 'app' }); await pool.query('select 1')`,
      ),
      parts: (app) => ({
        nodes: {
          app,
          ann: httpClient(),
          db: postgres({ invariants: { positive: 'select * from sales where n < 0' } }),
        },
      }),
    },
  ],
])('a check is undecided for a program that %s', async (_name, { cause }, each) => {
  const { faults = {}, times = [2, 3, 7, 19, 55], request = { node: 'ann', body: GET } } = each;
  const app = programWith(each.app);
  const system = defineSystem({
    nodes: { app, ann: httpClient() },
    requests: { [request.node]: [request.body] },
    duration: 30 * SECOND,
    ...each.parts?.(app),
  });
  const { violation, properties } = await observedRun(system, {
    faults: Object.entries(faults).map(([at, fault]) => ({ at: Number(at) * SECOND, fault })),
    ...(times !== null && { requests: times.map((at) => ({ at: at * SECOND, ...request })) }),
  });
  expect(violation).toBeNull();
  expect(properties.flatMap(({ excused = [] }) => excused.map((excuse) => excuse.cause))).toContain(cause);
});
