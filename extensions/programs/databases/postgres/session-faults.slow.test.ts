import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import type { DefinedSystem, Fault, SessionPhase } from '../../../../sim/index.ts';
import { SYSTEM_KEEP_ALIVE } from '../../os/tcp/keep-alive.ts';
import { answersInTheEnd } from '../../properties/ready-made/answers-in-the-end.ts';
import { noLeaks } from '../../properties/ready-made/no-leaks.ts';
import { httpClient, program } from '../../runtime/program.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';
import { withAssignments } from './keep-alive-settings.ts';
import { postgres } from './postgres.ts';

function counter(env: Readonly<Record<string, string>> = {}): DefinedSystem {
  return defineSystem({
    nodes: { db: postgres(), app: program('./testing/pooled-counter.mjs', { env }) },
    properties: [noLeaks(), answersInTheEnd()],
  });
}

const usual = counter();
const call = (second: number, name: string, ...values: unknown[]) => ({
  at: second * SECOND,
  node: 'app',
  body: { call: name, with: values },
});
const span = { chaos: 10 * SECOND, recovery: 60 * SECOND };
const aimed = (only: 'connection' | 'session', phase: SessionPhase, n = 1): Fault => ({
  kind: 'isolate',
  node: 'db',
  only,
  when: { on: 'send', n, phase },
});
const run = (fault: Fault, requests: readonly ReturnType<typeof call>[], system = usual, at = SECOND) =>
  observedRun(system, { faults: [{ at, fault }], requests, span });

describe('a fault at COMMIT', () => {
  it.each([
    ['connection', /ECONNRESET/, 1],
    ['session', /terminating connection due to administrator command/, 0],
  ] as const)(
    'that ends the %s makes the client fail with %s, and leaves the counter at %i',
    async (only, error, result) => {
      const { responses, violation } = await run(aimed(only, 'commit'), [call(2, 'add'), call(4, 'read')]);
      expect(responses).toEqual([{ error: expect.stringMatching(error) as string }, { result }]);
      expect(violation).toBeNull();
    },
  );

  it('that kills the client does not keep its transaction from committing', async () => {
    const kill: Fault = {
      kind: 'crash',
      node: 'app',
      signal: 'SIGKILL',
      when: { on: 'send', n: 1, phase: 'commit' },
    };
    const { responses, programs } = await run(kill, [call(2, 'add'), call(6, 'read')]);
    expect(responses).toEqual([{ result: 1 }]);
    expect(programs).toContainEqual(expect.objectContaining({ node: 'app', starts: 2 }));
  });
});

describe('noLeaks', () => {
  it('finds a connection that is not released when BEGIN fails', async () => {
    const { violation } = await run(aimed('connection', 'begin'), [call(2, 'add', 'begin outside try')]);
    expect(violation).toMatchObject({
      property: 'no-leaked-connection',
      seen: 'the pg pool of app has 1 closed connection checked out',
    });
  });

  it('names the error after which a connection is not released', async () => {
    const requests = [call(2, 'divide', 0), call(3, 'divide', 0)];
    const { violation } = await observedRun(usual, { faults: [], requests, span });
    expect(violation?.seen).toMatch(/idle for .* after select 1 \/ 0, which failed: division by zero$/);
    expect(violation?.evidence).toHaveLength(1);
  });

  it('finds a transaction that never ends, and names what waits for it', async () => {
    const requests = [call(2, 'add', 'no commit'), call(3, 'add'), call(4, 'add')];
    const { violation } = await observedRun(usual, { faults: [], requests, span });
    expect(violation?.property).toBe('no-leaked-transaction');
    expect(violation?.clues?.[0]?.lines).toEqual([
      'a lock in db: app is blocked in update counter set n = n + 1',
      expect.stringMatching(/^held by a transaction of app, idle for .* after update counter/),
      'an empty pool: the pg pool of app has 2 connections checked out, and 1 caller waiting',
    ]);
  });
});

it('names what unanswered requests wait for, also if no property is violated', async () => {
  const app = programWith(`
    import { createServer } from 'node:http';
    import { add } from ${JSON.stringify(fileURLToPath(new URL('testing/pooled-counter.mjs', import.meta.url)))};
    createServer((_, response) => add('no commit').then(() => response.end())).listen(80);`);
  const system = defineSystem({
    nodes: { db: postgres(), app, ann: httpClient() },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    defaultProperties: false,
  });
  const requests = [2, 3].map((second) => ({
    at: second * SECOND,
    node: 'ann',
    body: { url: 'http://app/' },
  }));
  const { violation, findings } = await observedRun(system, { faults: [], requests, span });
  expect(violation).toBeNull();
  expect(findings?.find(({ kind }) => kind === 'unanswered')?.text).toMatch(
    /^1 of 2 requests .*; waiting for a lock in db: app is blocked in update counter/,
  );
});

describe('the report of a run in which requests hang', () => {
  const requests = [2, 4, 4, 4, 42].map((second) => ({
    at: second * SECOND,
    node: 'ann',
    body: { url: 'http://app/' },
  }));
  const system = defineSystem({
    nodes: { db: postgres(), app: program('./testing/limited-server.mjs'), ann: httpClient() },
    properties: [answersInTheEnd()],
  });
  const cluesOf = async (fault: Fault, second: number): Promise<unknown> =>
    (await observedRun(system, { faults: [{ at: second * SECOND, fault }], requests, span })).violation
      ?.clues;

  it('states that a program no longer uses its database, and which connection attempts have failed', async () => {
    expect(await cluesOf({ kind: 'crash', node: 'db', signal: 'SIGKILL' }, 3.5)).toEqual([
      {
        label: 'silent',
        lines: [
          'app receives requests, but has sent nothing to db for 58 s',
          'it has 0 connections to db; before that, 3 attempts to connect failed, the last with ECONNREFUSED',
        ],
      },
    ]);
  });

  it('counts the connections on which a program awaits a response from a database that has lost power', async () => {
    expect(await cluesOf({ kind: 'crash', node: 'db', for: SECOND }, 4.5)).toContainEqual({
      label: 'waits for',
      lines: [
        expect.stringMatching(
          /^a half-open socket: app \(limited-server\.mjs:11:16\) awaits a response on 3 connections that db/,
        ),
        expect.stringContaining('TCP keep-alive is off'),
      ],
    });
  });
});

describe('a client that loses power in a transaction', () => {
  const crash: Fault = { kind: 'crash', node: 'app', for: SECOND };
  const requests = [call(2, 'add'), call(9, 'add')];

  it('keeps its lock by default', async () => {
    const { violation } = await run(crash, requests, usual, 2.3 * SECOND);
    expect(violation?.property).toBe('answers-in-the-end');
    expect(violation?.clues?.[0]?.lines[2]).toMatch(/^app has lost power/);
  });

  it('is disconnected by the server, which releases its lock, if tcp_keepalives_idle is set', async () => {
    const system = counter({ OPTIONS: '-c tcp_keepalives_idle=15' });
    const { violation, responses } = await run(crash, requests, system, 2.3 * SECOND);
    expect(violation).toBeNull();
    expect(responses).toHaveLength(1);
  });
});

describe('withAssignments', () => {
  it('reads SET, set_config and options with their units, and 0 as the default', () => {
    const text =
      "SET tcp_keepalives_idle TO '2min'; select set_config('tcp_user_timeout', '800', false) --tcp-keepalives-count=3 -c tcp_keepalives_interval=0";
    expect(withAssignments(SYSTEM_KEEP_ALIVE, text)).toEqual({
      idle: 120 * SECOND,
      interval: 75 * SECOND,
      count: 3,
      userTimeout: 800_000,
    });
  });

  it('gives finite settings for any text', async () => {
    const word = fc.oneof(
      fc.string(),
      fc.constantFrom('tcp_keepalives_idle=', 'TCP_USER_TIMEOUT to ', '9'.repeat(400), '0', 'MIN', 'default'),
    );
    const isFinite = (words: string[]): boolean =>
      Object.values(withAssignments(SYSTEM_KEEP_ALIVE, words.join(''))).every(Number.isFinite);
    await expect(fc.assert(fc.property(fc.array(word), isFinite), { seed: 1 })).resolves.toBeUndefined();
  });
});

it.each([
  ['slot', {}, "select pg_create_logical_replication_slot('changes', 'pgoutput')"],
  ['connection', { replication: 'database' }, 'IDENTIFY_SYSTEM'],
])('refuses a replication %s, instead of failing its program', async (_name, options, statement) => {
  const app = programWith(`import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};
    const client = new pg.Client({ host: 'db', user: 'app', ...${JSON.stringify(options)} });
    await client.connect();
    await client.query(${JSON.stringify(statement)});`);
  await expect(observedRun(defineSystem({ nodes: { db: postgres(), app } }), { faults: [] })).rejects.toThrow(
    'which postgres() does not simulate',
  );
});
