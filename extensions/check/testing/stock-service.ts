import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { writeTree } from '../../../platform/testing/temporary-project.ts';
import { checkVerdict } from '../check-verdict.ts';
import type { CheckReport } from '../check-report.ts';
import { USUAL_SYSTEM, check } from '../check.ts';

/** The route takes one from the stock in a single statement, so it has no race, and is never half done. */
const service = (handler: string, start = ''): string => `
  import { createServer } from 'node:http';
  import { always, done, owning } from 'lockstep/assert';
  import pg from 'pg';
  const pool = new pg.Pool({ connectionString: 'postgres://app@db/app' }).on('error', () => {});
  const query = async (text) => (await pool.query(text)).rows;
  const take = async (limit = '') => (await query(\`update items set stock = stock - 1 \${limit} returning stock\`))[0];
  ${start}
  const handle = async (request) => { ${handler} };
  createServer((request, response) =>
    handle(request).then((status) => response.writeHead(status).end(), () => response.writeHead(500).end()),
  ).listen(8080);`;
export const OVERSELLS = 'await take(); return 201;';
export const CORRECT = "return (await take('where stock > 0')) ? 201 : 409;";
export const SQL_INVARIANT =
  "invariants: { 'no stock is below zero': 'select stock from items where stock < 0' }";
export const STATE = "state: 'select stock from items'";
export const ORDER = "await send('POST', '/orders');";
export const REQUESTS = "requests: { ann: [{ method: 'POST', url: 'http://app:8080/orders' }] },";

/** Source texts for the service, its nodes and its system, and further files of its project. */
type Parts = Partial<
  Readonly<Record<'handler' | 'start' | 'db' | 'app' | 'nodes' | 'options' | 'flow', string>> & {
    readonly stock: number;
    readonly files: Parameters<typeof writeTree>[1];
  }
>;

/** Checks a service with one table, whose routes share `handler`. */
export async function checked({
  handler = CORRECT,
  start = '',
  stock = 1,
  db = '',
  app = '',
  nodes = '',
  options = '',
  flow = ORDER,
  files = {},
}: Parts): Promise<
  CheckReport & { readonly verdict: string; readonly ids: readonly string[]; readonly sandbox: Sandbox }
> {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  writeTree(sandbox.directory, {
    'app.mjs': service(handler, start),
    node_modules: `-> ${join(import.meta.dirname, '../../../node_modules')}`,
    'schema.sql': `create table items (id int primary key, stock int); insert into items values (1, ${stock});`,
    ...files,
    [USUAL_SYSTEM]: `import * as lockstep from 'lockstep';
      const { always, defineSystem, httpClient, postgres, program } = lockstep;
      export default defineSystem({
        nodes: {
          db: postgres({ schema: '../schema.sql', ${db} }), ${nodes}
          app: program('../app.mjs', { ${app} }),
          ann: httpClient(),
        }, ${options}
      });
      ${flow && `export const flow = async (send) => { ${flow} };`}`,
  });
  const report = await check(
    {
      system: null,
      tests: [],
      forMs: Infinity,
      maxExperiments: null,
      jobs: 1,
      shard: null,
      out: 'out',
      accepts: false,
      keeps: false,
      inPlace: null,
    },
    sandbox.host(),
  );
  return {
    ...report,
    sandbox,
    omissions: (report.omissions ?? []).flatMap(({ id = '', text }) =>
      report.accept?.includes(id) ? [] : `${text} '${id}'`,
    ),
    verdict: checkVerdict(report).outcome,
    ids: report.findings.map(({ id }) => id),
  };
}

export const PASSED = { verdict: 'passed', ids: [], minor: [] };

/** Source text that runs `code` after a delay. */
export const later = (seconds: number, code: string): string =>
  `setTimeout(async () => { ${code} }, ${seconds * 1000});`;

/** The files of a project that accepts these entries. */
export const accepting = (...entries: readonly string[]): Record<string, string> => ({
  'lockstep/check.yaml': `accept: ${JSON.stringify(entries)}\n`,
});
