import { describe, expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { campaignIn, server, testCases } from './testing/small-campaigns.ts';

/* A run does not pass if a fault, or a gap of the simulation, may have hidden a failure. */

const faultOf = (fault: string): string =>
  `faults: ['crash', 'pause'], generate: () => ({ faults: [{ at: 1 * SECOND, fault: ${fault} }] })`;
const withDatabase = (nodes: string, signal = ''): string =>
  `...serviceOf(program('./app.mjs'), { ${nodes} }), ${faultOf(`{ kind: 'crash', node: 'db', for: SECOND${signal} }`).replace(", 'pause'", '')}`;
const replicas = (host: string, at: string): string => `
  nodes: { a: program('./app.mjs'), b: program('./app.mjs'), ann: httpClient(), bob: httpClient() }, faults: 'none',
  duration: '5s', properties: [lockstep.converges({ read: { url: '${host}/' }, ${at} })]`;
const api = (required: readonly string[]) => ({
  openapi: '3.0.0',
  paths: {
    '/': {
      get: {
        parameters: required.map((name) => ({
          name,
          in: 'query',
          required: true,
          schema: { type: 'integer' },
        })),
      },
    },
  },
});
const MARIADB = "db: lockstep.mariadb({ database: 'shop', schema: './schema.sql' })";

describe('the result is incomplete', () => {
  testCases(
    {
      'reads that all go to one replica': {
        wrong: replicas('http://a', ''),
        right: replicas('', "at: ['a', 'b']"),
        says: 'all reads go to a',
      },
      'an addon that a program does without': {
        wrong: '...service',
        right: "...serviceOf(program('./app.mjs', { tolerate: ['fast.node'] }))",
        files: {
          'fast.node': '',
          'app.mjs': server(
            '',
            "try { (await import('node:module')).createRequire(import.meta.url)('./fast.node'); } catch {}",
          ),
        },
        says: 'was refused the native addon fast.node',
      },
      'a command that a program does without': {
        wrong: '...service',
        right: "...serviceOf(program('./app.mjs', { tolerate: ['ffmpeg'] }))",
        files: {
          'app.mjs': server('', "(await import('node:child_process')).spawnSync('ffmpeg', ['-version']);"),
        },
        says: 'did not find the command ffmpeg',
      },
      'a request that contradicts an OpenAPI file': {
        wrong: "...serviceOf(httpService({ openapi: './api.json', faults: [] }))",
        files: { 'api.json': api(['page']) },
        rightFiles: { 'api.json': api([]) },
        says: 'it lacks the parameter page',
      },
      'a power loss of a replicated Redis that syncs every second': {
        wrong: withDatabase("db: redis({ appendOnly: 'everysec' }), copy: redis({ replicaOf: 'db' })"),
        right: withDatabase("db: redis({ appendOnly: 'always' }), copy: redis({ replicaOf: 'db' })"),
        seeds: 1,
        says: "it has appendOnly: 'everysec'",
      },
      'a power loss, but no kill, of a MariaDB with a MyISAM table': {
        wrong: withDatabase(MARIADB),
        right: withDatabase(MARIADB, ", signal: 'SIGKILL'"),
        files: { 'schema.sql': 'create table visits (id int) engine = MyISAM;' },
        seeds: 1,
        says: 'MyISAM does not sync the table visits',
      },
    },
    'incomplete',
    'undecided',
  );
});

it.each([
  ['fails at its third request', 'if (count === 3) status = 500', 'violated'],
  ['is correct', '', 'passed'],
])(
  'with a harmless fault around all its requests, judges a service that %s',
  async (_name, handler, outcome) => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    const pause = "{ at: 0, fault: { kind: 'pause', node: 'bob', for: 5 * SECOND } }";
    const parts = `...serviceOf(program('./app.mjs'), { bob: httpClient() }), faults: ['pause'], generate: () => ({ faults: [${pause}] })`;
    expect(await campaignIn(sandbox, parts, { files: { 'app.mjs': server(handler) } })).toMatchObject({
      outcome,
    });
  },
);
