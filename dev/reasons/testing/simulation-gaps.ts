import { server } from '../../../gates/testing/small-campaigns.ts';
import type { Case } from '../../../gates/testing/small-campaigns.ts';

/* Systems in which a limit of the simulation may hide a failure. */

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

export const GAPS: Record<string, Case> = {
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
};
