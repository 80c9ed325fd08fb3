import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, always, defineSystem, httpClient, redis } from '../../../exports/index.ts';
import { createWorld } from '../../../sim/index.ts';
import type { Fault, FaultPlan, RunResult } from '../../../sim/index.ts';
import { workLines } from '../../../reports/terminal/work-lines.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import { runToEnd } from '../runtime/settle.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { GapFacts } from './gap-facts.ts';

/** After a second, it calls /take and then /done. It exports when those calls have ended. */
const WORKER = `export const log = [];
  const call = (path) => fetch('http://api' + path, { method: 'POST' }).then((response) => response.text()).then(() => 'ok', () => 'failed')
    .then((outcome) => log.push(path + ' ' + outcome + ' at ' + Math.round(performance.now() / 1000)));
  setTimeout(async () => { await call('/take'); await call('/done'); }, 1000);
  export const calls = () => log;`;
/** Each response has two segments. */
const API = `import { createServer } from 'node:http';
  createServer((_, response) => response.write('a', () => response.end('b'))).listen(80);`;

async function runWith(
  fault: Fault,
  more: FaultPlan['faults'] = [],
  state = 'result of POST api/take',
  others = {},
) {
  const system = defineSystem({
    nodes: { api: programWith(API), worker: programWith(WORKER), ...others },
    faults: [],
    properties: [always('true', () => true)],
  });
  await loadPrograms(system);
  const plan = {
    faults: [{ at: 0, after: { state }, fault }, ...more],
    requests: [{ at: 5 * SECOND, node: 'worker', body: { call: 'calls' } }],
  };
  const input = system.generate(1);
  const network = {
    ...input.profile.network,
    latency: [MILLISECOND, MILLISECOND],
    loss: 0,
    duplicate: 0,
  } as const;
  const span = { chaos: 6 * SECOND, recovery: 0 };
  const spec = system.build({ ...input, profile: { ...input.profile, network }, plan, span }, true);
  const seen: { facts?: GapFacts; calls?: unknown } = {};
  const ends: string[] = [];
  const onFault = ({ kind }: Fault, ended: boolean): void =>
    void (ended && ends.push(`${kind} at ${Math.round(world.view.now / SECOND)}`));
  const onRespond = (_node: number, _id: number, body: unknown): void =>
    void (seen.calls = (body as { result?: unknown }).result);
  const world = createWorld({
    ...spec,
    watch: [(view) => (seen.facts = new GapFacts(view)), () => ({ onRespond, onFault })],
  });
  await runToEnd(world);
  return {
    calls: seen.calls,
    ends,
    lines: seen.facts?.factsOf()[0]?.lines,
    work: workLines(world.result().measures),
  };
}

const HOLD: Fault = { kind: 'holdResponse', node: '@peer', for: 2 * SECOND };

it('holds the response of a call, and names the calls on both sides of the gap', async () => {
  expect(await runWith(HOLD)).toEqual({
    calls: ['/take ok at 3', '/done ok at 3'],
    ends: ['holdResponse at 3'],
    lines: [
      'worker: POST api/take → 200',
      'this response is held for 2 s',
      'then worker: POST api/done → 200',
    ],
    work: ['1 of 1 targeted fault fired'],
  });
});

it('releases a held response when everything is healed', async () => {
  const { calls, ends } = await runWith(HOLD, [{ at: 2 * SECOND, fault: { kind: 'heal', target: 'all' } }]);
  expect(calls).toEqual(['/take ok at 2', '/done ok at 2']);
  expect(ends).toEqual(['holdResponse at 2']);
});

it('does not end a hold with a shorter one that overlaps it', async () => {
  const short: Fault = { kind: 'holdResponse', node: 'worker', for: SECOND / 10 };
  const { calls } = await runWith(HOLD, [{ at: 2 * SECOND, fault: short }]);
  expect(calls).toEqual(['/take ok at 3', '/done ok at 3']);
});

it('loses a response after the server has acted', async () => {
  expect(await runWith({ kind: 'loseResponse', node: '@peer' })).toMatchObject({
    calls: ['/take failed at 1', '/done ok at 1'],
    lines: ['worker: POST api/take → 200', 'worker never gets this response'],
  });
});

it('loses the response of the call that follows a named one', async () => {
  const { calls } = await runWith({ kind: 'loseResponse', node: '@peer' }, [], 'result after POST api/take');
  expect(calls).toEqual(['/take ok at 1', '/done failed at 1']);
});

it('pauses a program before it gets the response', async () => {
  const { lines } = await runWith({ kind: 'pause', node: '@peer', for: 2 * SECOND });
  expect(lines?.slice(1)).toEqual(['worker is paused for 2 s', 'then worker: POST api/done → 200']);
});

it('names the call of a replica that finds the work which the paused program had found earlier', async () => {
  const replica = programWith(`const call = (path) => fetch('http://api' + path, { method: 'POST' });
    setTimeout(() => call('/log').then(() => call('/take')), 2000);`);
  const pause: Fault = { kind: 'pause', node: '@peer', for: 2 * SECOND };
  const { lines } = await runWith(pause, [], 'result of POST api/done', { replica });
  expect(lines).toContain('meanwhile replica: POST api/take → 200');
});

/** Runs a service that sends one command to Redis for each of 30 requests. */
async function workOf(command: string, url: string): Promise<readonly string[]> {
  const app = programWith(`import { createServer } from 'node:http'; import { connect } from 'node:net';
    createServer(({ url }, response) => {
      const words = '${command}'.replace('KEY', url).split(' ');
      const socket = connect(6379, 'cache').on('data', () => response.end(() => socket.end()));
      socket.write(['*' + words.length, ...words.flatMap((word) => ['$' + word.length, word]), ''].join('\\r\\n'));
    }).listen(80);`);
  const body = { method: 'PUT', url };
  const system = defineSystem({
    nodes: { cache: redis(), app, ann: httpClient() },
    requests: { ann: [body] },
    faults: [],
  });
  const requests = Array.from({ length: 30 }, (_, n) => ({
    at: (n + 1) * 100 * MILLISECOND,
    node: 'ann',
    body,
  }));
  const result: RunResult = await observedRun(system, { requests, span: { chaos: 4 * SECOND, recovery: 0 } });
  return workLines(result.measures);
}

it('says that a workload with a fixed key has run dry, and names the placeholder', async () => {
  expect((await workOf('SET KEY 1', 'http://app/a')).join(' ')).toMatch(
    /^30 write commands to cache the workload ran dry.*\{unique\}/,
  );
});

it.each([
  ['SET KEY 1', 'http://app/{unique}'],
  ['INCR KEY', 'http://app/a'],
])('does not say so of %s for %s', async (command, url) => {
  expect(await workOf(command, url)).toEqual(['30 write commands to cache']);
});

it('does not say so of a script that writes, and returns nil', async () => {
  const lines = await workOf('EVAL return(redis.call("incr","n")==1) 0', 'http://app/a');
  expect(lines.join(' ')).toMatch(/^1 write command to cache$/);
});
