import { afterEach, beforeEach, expect, it } from 'vitest';
import { Project } from '../upgrade/testing/project.ts';

const counter = ({ add = 'count + 1', reset = '0' } = {}) => `export const counter = {
  timers: [],
  start: () => 0,
  step: (count: number, input: any) => (input.body === 'reset' ? reset(count) : add(count)),
};

function add(count: number) {
  return ${add};
}

function reset(count: number) {
  return ${reset};
}
`;

const SYSTEM = `import { always, defineSystem } from 'lockstep';
import { counter } from './counter.ts';
export default defineSystem({
  nodes: { a: counter },
  requests: { a: ['add'] },
  faults: [],
  properties: [always('natural', (world) => (world.state('a') ?? 0) >= 0), always('finite', (world) => world.state('a') !== Infinity)],
  responses: 'none',
});
`;

/** Seeds never send this request. The file names another property than the one that a wrong reset violates. */
const KEPT = `name: reset
summary: resets the counter
system: ../system.ts
duration: 1s
requests: [{ at: 1ms, node: a, body: reset }]
properties: [finite]
`;

let project: Project;
beforeEach(() => {
  project = new Project();
  project.write({ 'counter.ts': counter(), 'system.ts': SYSTEM, 'regressions/reset.yaml': KEPT });
  project.release('first');
});
afterEach(() => project.remove());

const changed = (...argv: string[]) =>
  project.lockstep('--system', 'project/system.ts', '--seeds', '1..3', '--no-shrink', '--changed', ...argv);

it('a stored scenario finds a bug that seeds miss, with all properties', async () => {
  project.write({ 'counter.ts': counter({ reset: '-1' }) });
  expect(await changed()).toBe(1);
  expect(project.stdout).toContain('VIOLATED  natural');
});

it('fails on an observed failure, which violates no property', async () => {
  const app = (status: number) => `import { createServer } from 'node:http';
    createServer(({ url }, response) => response.writeHead(url === '/' ? 200 : ${status}).end()).listen(80);`;
  const system = `import { defineSystem, httpClient, program } from 'lockstep';
    export default defineSystem({
      nodes: { app: program('./app.mjs'), ann: httpClient() },
      requests: { ann: [{ url: 'http://app/' }, { url: 'http://app/admin', expectedStatus: 403 }] },
      faults: [],
      duration: '5s',
    });`;
  project.write({ 'web/app.mjs': app(403), 'web/system.ts': system });
  project.release('second');
  project.write({ 'web/app.mjs': app(200) });
  expect(await project.lockstep('--system', 'project/web/system.ts', '--seeds', '1..2', '--changed')).toBe(1);
  expect(project.stdout).toContain('(expecting 403)');
});

it('passes if every changed branch has run', async () => {
  project.write({ 'counter.ts': counter({ add: 'count + 2' }) });
  expect(await changed()).toBe(0);
  expect(project.stdout).toContain('PASSED  the uncommitted work: no failure in 4 runs');
});

it('a changed branch that no run reaches makes the result incomplete', async () => {
  project.write({ 'counter.ts': counter({ add: 'count > 1e9 ? 0 : count + 1' }) });
  expect(await changed('--require-complete')).toBe(4);
  expect(project.stdout).toMatch(/^INCOMPLETE[^]*counter\.ts\n +8 +never true +count > 1e9\n$/);
});

it('a run that has left something unchecked makes the result incomplete', async () => {
  const system = SYSTEM.replace('faults: [],', "faults: [], untested: ['the backup'],");
  project.write({ 'counter.ts': counter({ add: 'count + 2' }), 'system.ts': system });
  await changed();
  expect(project.stdout).toMatch(/^INCOMPLETE[^]*the backup/);
});

it('does not pass if a request fails in every run', async () => {
  const app = (status: number) => `import { createServer } from 'node:http';
    createServer(({ url }, response) => response.writeHead(url === '/' ? 200 : ${status}).end()).listen(80);`;
  const system = `import { defineSystem, httpClient, program } from 'lockstep';
    export default defineSystem({
      nodes: { app: program('./app.mjs'), ann: httpClient() },
      requests: { ann: [{ url: 'http://app/' }, { url: 'http://app/orders' }] },
      faults: [],
      duration: '5s',
    });`;
  project.write({ 'web/app.mjs': app(200), 'web/system.ts': system });
  project.release('second');
  project.write({ 'web/app.mjs': app(404) });
  await project.lockstep('--system', 'project/web/system.ts', '--seeds', '1..2', '--changed');
  expect(project.stdout).toMatch(/^INCOMPLETE[^]*Not checked[^]*\/orders/);
});

it('leaves out the runs that have not reached the changed function before', async () => {
  project.write({ 'counter.ts': counter({ reset: 'count - count' }) });
  await changed();
  await changed('--json');
  expect(JSON.parse(project.stdout)).toMatchObject({ runs: { stored: 1, seeds: 0, omitted: 3, unfit: 0 } });
});

it('leaves out no run if a line outside all functions has changed too', async () => {
  project.write({ 'counter.ts': `export const LIMIT = 1;\n${counter({ reset: 'count - count' })}` });
  await changed();
  await changed('--json');
  expect(JSON.parse(project.stdout)).toMatchObject({ runs: { omitted: 0 } });
});

it('tests the last commit if nothing is uncommitted', async () => {
  project.write({ 'counter.ts': counter({ reset: '-1' }) });
  project.release('second');
  expect(await changed()).toBe(1);
});

it('is vacuous if only a comment has changed', async () => {
  project.write({ 'counter.ts': `// A counter.\n${counter()}` });
  expect(await changed('first')).toBe(4);
  expect(project.stdout).toBe('VACUOUS  the change since first has no changed line of code\n');
});

it('names a commit that does not exist', async () => {
  expect(await changed('missing')).toBe(2);
  expect(project.stderr).toMatch(/--changed: git reports .*'missing'/);
});
