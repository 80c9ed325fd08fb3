import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { KILL, forgetful, server } from '../../../gates/testing/small-campaigns.ts';
import type { Case } from '../../../gates/testing/small-campaigns.ts';
import { killedAt, leased } from './unearned-passes.ts';

/* One system for each of the remaining reasons. */

const pathOf = (path: string): string => JSON.stringify(fileURLToPath(new URL(path, import.meta.url)));
export const RAFT = `import { BASIC, smallRaft } from ${pathOf('../../../sim/consensus/testing/small-raft.ts')};
  const raft = { nodes: { raft1: smallRaft(3), raft2: smallRaft(3), raft3: smallRaft(3) }, duration: '10s' };
  const writing = { ...BASIC, write: (serial) => ({ serial }) };`;
const SILENT = '{ ...counter, step: ({ count }) => ({ count: count + 1 }) }';
const SENDER = "{ ...counter, step: (state, _input, _now, out) => (out.send(0, { kind: 'add' }), state) }";
const BEATING = `{
  timers: ['beat', 'silence'],
  start: (self, _disk, _incarnation, _now, out) => (out.setTimer('beat', '10s', '10s'), self),
  step(self, input, _now, out) {
    if (input.kind === 'receive') out.setTimer('silence', '40s', '40s');
    if (input.kind === 'timer' && input.name === 'beat') out.send((self + 1) % 3, { kind: 'beat' }), out.setTimer('beat', '10s', '10s');
    return self;
  },
}`;
const IDLE_CLIENT = "nodes: { a: counter, ann: { process: counter, group: 'client' } }";
const checking = (condition: string): string => `properties: [always('p', (world) => ${condition})]`;
const starting = (start: string) => ({ 'package.json': { scripts: { start } }, 'built/app.mjs': server('') });
const stating = (fault: string): [string] => [`generate: [requests]\nduration: 5s\nfaults: [{ ${fault} }]`];

export const GAPS: Record<string, Case> = {
  'a request that expects 401 from a client with a login': {
    wrong:
      "...serviceOf(program('./app.mjs'), { ann: httpClient({ login: get }) }), requests: { ann: [get, { url: 'http://app/me', expectedStatus: 401 }] }",
    says: 'with the credentials that its client adds',
  },
  'a request that always gets 404': {
    wrong: "...service, requests: { ann: [get, { url: 'http://app/gone' }] }",
    files: { 'app.mjs': server("if (request.url === '/gone') status = 404") },
    says: 'which never succeeded',
  },
  'a lasting refusal after a missing command': {
    wrong: killedAt('3'),
    files: {
      'app.mjs': `import { spawnSync } from 'node:child_process'; spawnSync('ffmpeg', ['-version']); ${forgetful(401)}`,
    },
    says: 'which followed something that is not simulated',
  },
  'a program that never starts with some seeds': {
    wrong: "...serviceOf(program('./app.mjs', { tolerate: ['unlucky'] }))",
    files: {
      'app.mjs': server(
        '',
        "if (!fs.existsSync('a')) fs.writeFileSync('a', Math.random() < 0.5 ? 'x' : ''); if (fs.statSync('a').size > 0) throw new Error('unlucky');",
      ),
    },
    seeds: 10,
    says: 'which was given up before it had succeeded',
  },
  'a run without faults that serves nothing': {
    wrong: '...service, defaultProperties: false',
    files: { 'app.mjs': server('if (isUnlucky) status = 503', 'const isUnlucky = Math.random() < 0.5;') },
    seeds: 10,
    says: 'some run without faults has served none',
  },
  'a stale build': {
    wrong: "...serviceOf(program('npm start'))",
    files: { ...starting('tsc && node built/app.mjs'), 'src/app.mts': '' },
    staleFile: 'built/app.mjs',
    says: 'is older than src/app.mts',
  },
  'a build without sources': {
    wrong: "...serviceOf(program('npm start'))",
    files: starting('tsc && node built/app.mjs'),
    says: 'cannot be compared with sources',
  },
  'a role that the schema does not name': {
    wrong: "...serviceOf(program('./app.mjs'), { db: postgres({ schema: './schema.sql' }) })",
    files: {
      'schema.sql':
        'create table notes (n int); alter table notes enable row level security; create policy own on notes using (n > 0);',
      'app.mjs': server(
        "await pool.query('table notes')",
        `import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};
        const pool = new pg.Pool({ host: 'db', user: 'app', database: 'app' });`,
      ),
    },
    seeds: 1,
    says: 'does not name the role app',
  },
  'a recovery that is too short to limit a slow one': {
    wrong: `...service, ${KILL}, duration: '20s', recovery: '20s', properties: [answersInTheEnd()]`,
    files: { 'app.mjs': leased(0.4) },
    says: 'and a run took longer to recover',
  },
  'a time limit before the last seed': {
    wrong: '...machines',
    seeds: 1_000_000,
    options: ['--for', '200ms'],
    says: 'the remaining seeds',
  },
  'a fault after the time for faults': {
    wrong: '...machines',
    scenario: stating('at: 6s, crash: a'),
    says: 'has ended by then',
  },
  'a fault without a target': {
    wrong: '...machines',
    scenario: stating('at: 1s, restart: a'),
    says: 'had no target',
  },
  'a fault whose trigger never comes': {
    wrong: '...machines',
    scenario: stating('at: 1s, crash: a, onSave: 1'),
    says: 'its trigger never came',
  },
  'a fault that waits for a message that is never sent': {
    wrong: "...machines, messageKinds: ['ping']",
    scenario: stating('at: 1s, after: ping, crash: a'),
    says: 'the state that it waits for never came',
  },
  'a request after the end of the run': {
    wrong: '...machines',
    scenario: ['duration: 5s\nrequests: [{ at: 1s, node: a, body: add }, { at: 1h, node: a, body: add }]'],
    says: 'because the run ends before it',
  },
  'clients without requests': {
    wrong: `...machines, ${IDLE_CLIENT}, requests: {}`,
    says: 'no run had a request',
  },
  'members that do nothing with their requests': {
    wrong: `...machines, nodes: { a: ${SILENT}, ann: { process: ${SENDER}, group: 'client' } }, requests: { ann: ['add'] }, responses: 'none'`,
    says: 'which made no member send any message',
  },
  'an invariant that reads only absent fields': {
    wrong: `...machines, ${checking("world.state('a')?.phase !== 1")}`,
    says: 'such as state.phase',
  },
  'a cluster that shows only its last applied entry': {
    imports: RAFT,
    wrong: '...raft, consensus: { ...writing, applied: ({ log, commit }) => log[commit - 1] }',
    right: '...raft, consensus: writing',
    says: 'may show only the last of them',
  },
  'an operation that is never served': {
    imports: RAFT,
    wrong: '...raft, consensus: { ...writing, operations: { snapshot: () => ({}) } }, isServed: () => false',
    scenario: ['duration: 5s\nacceptance: []\noperations: [{ at: 3s, snapshot: "@leader" }]'],
    says: 'none of its requests was served',
  },
  'a listed acceptance step that the objectives exclude': {
    imports: RAFT,
    wrong: "...raft, consensus: writing, objectives: { outage: '1m' }",
    scenario: ['duration: 5s\nacceptance: [commit, failover]'],
    says: 'which is left out',
  },
};

/** These systems also leave a required property unexercised. */
export const GAPS_OF_VACUOUS: Record<string, Case> = {
  'a cluster without a declared write': {
    imports: RAFT,
    wrong: '...raft, consensus: BASIC',
    says: 'because no write was sent after the faults',
  },
  'an operation whose moment never comes': {
    imports: RAFT,
    wrong: "...raft, consensus: { ...writing, operations: { snapshot: () => ({}) } }, messageKinds: ['ping']",
    scenario: ['duration: 5s\noperations: [{ at: 3s, after: ping, snapshot: "@leader" }]'],
    says: 'because it was never sent',
  },
};

export const UNTESTED: Record<string, Case> = {
  'responses that isServed rejects': {
    wrong: "...machines, isServed: (response) => response === 'done'",
    says: 'isServed accepts none of their responses',
  },
  'responses of a program that isServed rejects': {
    wrong: "...service, isServed: ({ body }) => body === 'done'",
    says: 'isServed accepts none of their responses',
  },
  'responses to a workload that isServed rejects': {
    wrong:
      "nodes: service.nodes, duration: '5s', properties: [answersInTheEnd({ ask: get })], isServed: () => false",
    says: 'isServed accepts none of their responses',
  },
  'no response for isServed': {
    wrong: `...machines, nodes: { a: ${SILENT} }, isServed: () => true`,
    says: 'none of them got a response',
  },
  'a wait for a misspelt message': {
    wrong: '...machines',
    scenario: stating('at: 1s, after: pnig, crash: a'),
    says: "the wait for 'pnig'",
  },
};

export const WARNINGS: Record<string, Case> = {
  'a request that sometimes lacks its expected status': {
    wrong: '...service, requests: { ann: [{ ...get, expectedStatus: 404 }] }',
    files: { 'app.mjs': server('if (count % 2 === 0) status = 404') },
    says: '(expecting 404) got 200',
  },
  'a skipped step of the start script': {
    wrong: "...serviceOf(program('npm start'))",
    files: starting('echo ready && node built/app.mjs'),
    says: "skips 'echo ready'",
  },
  'an absent field beside the right one': {
    wrong: `...service, ${checking('world.responses.every(({ response }) => (response.json ?? response.body) !== 1)')}`,
    says: 'is always absent',
  },
  'a status that is never found': {
    wrong: `...service, ${checking('world.responses.every(({ response }) => response.status !== 201)')}`,
    says: 'is never found',
  },
  'a timeout that is too long for rounds': {
    wrong: `nodes: { a: ${BEATING}, b: ${BEATING}, c: ${BEATING} }, properties: [fine]`,
    says: 'which is too long for',
  },
  'a client that does nothing': {
    wrong: `...machines, ${IDLE_CLIENT}`,
    says: 'the client ann has handled no request',
  },
  'an acceptance step that the objectives exclude': {
    imports: RAFT,
    wrong: "...raft, consensus: writing, objectives: { outage: '1m' }",
    says: 'is left out',
  },
};
