import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import type { Reporter } from '../../../sim/index.ts';
import { answersInTheEnd } from '../properties/ready-made/answers-in-the-end.ts';
import type { ScriptWorld } from '../script/script-world.ts';
import { simulate } from '../script/simulate.ts';
import { programWith } from '../testing/observed-run.ts';
import { httpClient } from './program.ts';
import { runSystem } from './run-system.ts';

it.each([
  [401, 'observed the status 401 of GET http://app/'],
  [200, undefined],
])('runSystem judges a server that responds with %i for good after a restart', async (status, property) => {
  const app = programWith(`import fs from 'node:fs'; import http from 'node:http';
    const status = fs.existsSync('a') ? ${status} : 200; fs.writeFileSync('a', '');
    http.createServer((_, response) => response.writeHead(status).end()).listen(80);`);
  const crash = { at: 3 * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL' } };
  const requests = [1, 2, 6, 7, 8].map((at) => ({
    at: at * SECOND,
    node: 'ann',
    body: { url: 'http://app/' },
  }));
  const system = defineSystem({
    nodes: { app, ann: httpClient() },
    requests: { ann: [{ url: 'http://app/' }] },
    duration: '10s',
    properties: [answersInTheEnd()],
    generate: () => ({ faults: [crash], requests }),
  });
  expect((await runSystem(system, 1)).violation?.property).toBe(property);
});

it('a script fails if a monitor claims a failure', async () => {
  const monitor = (_view: unknown, report: Reporter) => ({
    onEnd: () => report.claim?.({ kind: 'broken', severity: 'failure', text: 'it, which broke' }),
  });
  const properties = [{ ...always('it holds', () => true), monitor }];
  await expect(simulate(1, (world) => world.sleep('1s'), { properties })).rejects.toThrow(
    'has failed: it, which broke',
  );
});

it('a script is incomplete if it misses an obligation of a monitor', async () => {
  const obligation = { id: 'the cache', isMet: false, reason: 'because it was never hit' };
  const holds = always('it holds', () => true);
  const monitor = (_view: unknown, report: Reporter) => ({
    onEnd: () => (report.exercise('it-holds'), report.obligation?.(obligation)),
  });
  const options = { properties: [{ ...holds, monitor }], requireComplete: true };
  await expect(simulate(1, (world) => world.sleep('1s'), options)).rejects.toThrow(
    'undecided: the cache, because it was never hit',
  );
});

it.each(['1', "{ throw new Error('down'); }"])(
  'a script does not test answersInTheEnd, if its last call gives %s',
  async (result) => {
    const app = programWith(`export const work = (isLast) => isLast ? (() => ${result})() : 1;`);
    const script = async (world: ScriptWorld): Promise<void> => {
      await world.start('app', app);
      await world.call('app', 'work');
      await world.call('app', 'work', true).catch(() => {});
    };
    expect(await simulate(1, script, { properties: [answersInTheEnd()] })).toMatchObject({
      undecided: ['the final checks of answers-in-the-end, because a script has no quiet period'],
      warnings: [],
    });
  },
);

const GIT = "spawnSync('git', ['describe'])";
const NO_GIT = 'did not find the command git';

describe.each([
  ['a request', { url: 'http://app/' }, 'ann', 'no-server-errors'],
  ['a call', { call: 'work' }, 'app', 'observed the faulty code in work()'],
])('%s that fails long after a command was missing', (_name, request, node, property) => {
  const runWith = (options: object) => {
    const code = `import { spawnSync } from 'node:child_process'; import http from 'node:http';
      const { stdout } = ${GIT};
      export const work = () => stdout.toString();
      http.createServer((_, response) => response.writeHead(stdout ? 200 : 500).end()).listen(80);`;
    const nodes = { app: programWith(code, options), ann: httpClient() };
    return runSystem(defineSystem({ nodes, requests: { [node]: [request] }, faults: [] }), 1);
  };

  it('is undecided', async () => {
    const { violation, undecided } = await runWith({});
    expect(violation).toBeNull();
    expect(undecided).toContainEqual(expect.stringContaining('something that is not simulated'));
  });

  it('is a failure once the program tolerates that', async () => {
    expect((await runWith({ tolerate: [NO_GIT] })).violation?.property).toBe(property);
  });
});

it.each([
  ['faulty code', 'undefined.name', {}, /has failed: the server errors from .*TypeError.*\n.*tolerate/],
  ['tolerated code', 'undefined.name', { tolerate: ['Cannot read'] }, /^true$/],
  ['an error that is thrown on purpose', "throw new Error('no stock')", {}, /^true$/],
  ['a missing command', "spawnSync('git', ['describe']).stdout.toString()", {}, /^false$/],
  ['faulty code after a missing command', `${GIT}; undefined.name`, {}, /^false$/],
  ['faulty code after a tolerated lack', `${GIT}; undefined.name`, { tolerate: [NO_GIT] }, /has failed/],
])('a script judges a status 500 from %s', async (_name, code, options, outcome) => {
  const app = programWith(
    `import { spawnSync } from 'node:child_process'; import http from 'node:http';
    http.createServer((_, response) => {
      try { ${code}; } catch (error) { console.error(error); response.writeHead(500).end(); }
    }).listen(80);`,
    options,
  );
  const judged = simulate(1, async (world) => {
    await world.start('app', app);
    expect((await world.fetch('http://app/')).status).toBe(500);
  });
  expect(await judged.then(({ complete }) => String(complete), String)).toMatch(outcome);
});
