import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../../platform/testing/temporary-project.ts';
import { LaunchedCommand } from '../../../runner/campaign/queue/testing/launched-command.ts';

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const SERVICES = ['serve.mjs', 'sql.mjs', 'bank.mjs', 'checkout.mjs', 'fragile.mjs', 'every-kind.mjs'];

export type Dialect = 'postgres' | 'mariadb' | 'sqlite';

export function schemaOf(dialect: Dialect): string {
  const serial = {
    postgres: 'serial primary key',
    mariadb: 'int auto_increment primary key',
    sqlite: 'integer primary key',
  }[dialect];
  return `
    create table accounts (id int primary key, owner text, city text, balance int, daily int);
    create table members (id ${serial}, email text, hash text, joined timestamp default current_timestamp);
    create table audit_log (id ${serial}, entry text);
    create table tickets (id int primary key, drawn int);
    create table orders (id int primary key, paid boolean, reminded boolean, points int);
    create table handled (id varchar(40) primary key);
    insert into accounts values (1, 'ann', 'Oslo', 100, 0), (2, 'bob', 'Rome', 100, 0);
    insert into tickets values (1, 0);
    insert into orders values (1, false, false, 0);`;
}

/** A project with one of the services in this folder. `flow`: the body of its flow. `nodes`: further ones, as source text. */
export function serviceProject(
  service: string,
  flow: string,
  {
    dialect = 'postgres',
    isFixed = false,
    nodes = '',
    files = {},
  }: { dialect?: Dialect; isFixed?: boolean; nodes?: string; files?: ProjectTree } = {},
): string {
  const database = {
    postgres: "db: postgres({ database: 'app', schema: '../schema.sql' }),",
    mariadb: "db: mariadb({ database: 'app', schema: '../schema.sql' }),",
    sqlite: '',
  }[dialect];
  const url = {
    postgres: 'postgres://app@db/app',
    mariadb: 'mysql://app@db/app',
    sqlite: 'sqlite:/tmp/app.db',
  }[dialect];
  return temporaryProject({
    ...Object.fromEntries(SERVICES.map((name) => [name, readFileSync(pathOf(name), 'utf8')])),
    'package.json': { type: 'module' },
    node_modules: `-> ${pathOf('../../../node_modules')}`,
    'schema.sql': schemaOf(dialect),
    'lockstep/system.ts': `
      import { always, defineSystem, mariadb, paymentService, postgres, program, redis, smtpService } from 'lockstep';
      export default defineSystem({
        nodes: { ${database} ${nodes}
          app: program('../${service}', { cwd: '..', env: { DATABASE_URL: '${url}', FIXED: '${isFixed ? 'yes' : 'no'}' } }) },
        properties: [always('nothing', () => true)],
      });
      ${flow === '' ? '' : `export const flow = async (send) => { ${flow} };`}`,
    ...files,
  });
}

/** Runs the command in a process of its own. */
export async function lockstep(
  directory: string,
  ...argv: string[]
): Promise<{ code: number | null; stdout: string; stderr: string }> {
  const command = new LaunchedCommand(directory, argv);
  return { code: await command.ended, stdout: command.stdout, stderr: command.stderr };
}

export interface Checked {
  readonly verdict: string;
  readonly complete: boolean;
  readonly experiments: number;
  readonly findings: readonly {
    readonly id: string;
    readonly seen: readonly { readonly label: string; readonly responses: string; readonly state: string }[];
    readonly files: { readonly trace: string; readonly page: string; readonly experiment: string };
  }[];
  readonly minor: readonly { readonly id: string }[];
  readonly accepted: readonly string[];
  readonly unproven: readonly string[];
  readonly notes: readonly string[];
  readonly checkedRoutes: readonly string[];
  readonly unchecked: readonly { readonly route: string; readonly reason: string }[];
  readonly probes: { readonly done: number; readonly left: number };
}

export async function checked(
  directory: string,
  ...argv: string[]
): Promise<Checked & { code: number | null; ids: string[] }> {
  const { code, stdout } = await lockstep(
    directory,
    'check',
    '--json',
    ...(argv.includes('--for') ? [] : ['--for', '10m']),
    ...argv,
  );
  const document = JSON.parse(stdout) as Checked;
  if (document.findings === undefined) throw new Error(stdout);
  return { ...document, code, ids: document.findings.map(({ id }) => id).sort() };
}

export const BANK_FLOW = `
  await send('PATCH', '/accounts/1', { json: { city: 'Bern' } });
  await send('PATCH', '/accounts/2', { json: { owner: 'cem' } });
  await send('POST', '/transfers', { json: { amount: 10 } });
  await send('POST', '/members', { json: { email: 'ann@bank.example' } });
  await send('PUT', '/limits/1', { json: { limit: 50 } });
  await send('POST', '/tickets');`;

export const CHECKOUT_FLOW = `await send('POST', '/orders/1/remind'); await send('POST', '/orders/1/pay'); await send('POST', '/likes');`;
export const CHECKOUT_NODES = `cache: redis(), mail: smtpService(), stripe: paymentService({ webhooks: 'http://app:8080/hooks' }),`;
