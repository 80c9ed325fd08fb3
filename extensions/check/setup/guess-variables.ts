import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expand } from '../project/env-file.ts';
import type { Variables } from '../project/env-file.ts';
import { generatedSecret } from '../project/placeholders.ts';
import { PORTS, serverVariable } from '../project/server-variables.ts';
import type { ServerRole, ServerVariable, SqlRole } from '../project/server-variables.ts';
import { readProjectFile, searchedText } from '../project/text-file.ts';
import { NODE_NAMES } from './guess.ts';
import { isExampleFile } from '../../../platform/secrets/env-files.ts';

/** Matches the names of the variable that holds the service's own port. */
export const PORT_VARIABLE = /^(?:(?:APP|API|SERVER|HTTP|NODE|BACKEND)_)?PORT$/;
/** The port of the service if the project names none. */
export const DEFAULT_PORT = 3000;

/**
 * Matches the names of secrets that the service itself signs with. Secrets of third parties stay empty, which
 * usually switches their features off.
 */
const OWN_SECRET =
  /(?:COOKIE|SESSION|JWT|TOKEN|ENCRYPT|SIGNING).*(?:SECRET|KEY)$|^(?:APP_|AUTH_)?SECRET(?:_KEY)?$/;
const SCHEMES: Readonly<Record<ServerRole, string>> = {
  postgres: 'postgres',
  mariadb: 'mysql',
  mongodb: 'mongodb',
  redis: 'redis',
  mail: 'smtp',
};
/** Matches the schemes that are kept, because a service may validate them. The others ask for TLS or for DNS records. */
const PLAIN_SCHEME = /^(?:postgres(?:ql)?|mysql2?|mariadb)(?=:\/\/)/;
const MAX_SOURCE_FILES = 2000;

/**
 * Selects the example env file, or else `.env`. The env file of the tests follows, because their tokens must
 * be valid in the simulation.
 */
export function guessEnvFiles(directory: string): readonly string[] {
  const rank = (name: string): number =>
    name.length + (/document|mongo|docker|prod|test/.test(name) ? 100 : 0);
  const isFile = (name: string): boolean => readProjectFile(join(directory, name)) !== null;
  const examples = readdirSync(directory)
    .filter((name) => isExampleFile(name))
    .sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1));
  return [[...examples, '.env'].find(isFile) ?? [], ['.env.test', '.test.env'].find(isFile) ?? []].flat();
}

/**
 * Finds the variables that the project's sources read as `process.env.NAME`, and returns them with empty
 * values.
 */
export function variablesInSources(directory: string): Variables {
  const names = new Set<string>();
  const folders = [directory];
  let files = 0;
  for (const folder of folders) {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      if (/^(?:\.|(?:node_modules|dist|build|coverage|lockstep|public)$)/.test(entry.name)) continue;
      const path = join(folder, entry.name);
      if (entry.isDirectory() && !existsSync(join(path, 'package.json'))) folders.push(path);
      if (!/\.[cm]?[jt]s$/.test(entry.name) || (files += 1) > MAX_SOURCE_FILES) continue;
      for (const [, name = ''] of searchedText(path).matchAll(/process\.env(?:\.|\[['"])([A-Z][A-Z\d_]*)\b/g))
        names.add(name);
    }
  }
  return Object.fromEntries([...names].sort().map((name) => [name, '']));
}

/** Whether a variable gives the address of a server. Variables that are only for tests do not count. */
export function isNamedIn(
  variables: Variables,
  role: ServerRole,
  sql: SqlRole | null,
  parts: readonly ServerVariable['part'][] = ['url', 'address', 'host'],
): boolean {
  return Object.entries(variables).some(([name, value]) => {
    const found = serverVariable(name, value, sql);
    return found?.role === role && parts.includes(found.part) && !name.includes('TEST');
  });
}

/** Returns the variables that must change, so that the service finds the nodes of these servers. */
export function guessOverrides(
  given: Variables,
  servers: readonly ServerRole[],
  sql: SqlRole | null,
): Variables {
  const all = Object.entries(given).map(([name, text]) => {
    // Without dotenv-expand, a dollar sign is just a character, as in the password pa$word.
    const value = expandsCleanly(text, given) ? expand(text, given) : text;
    // A published port is only for Docker.
    const found = name.endsWith('HOST_PORT') ? null : serverVariable(name, value, sql);
    return { name, text, value, found: found !== null && servers.includes(found.role) ? found : null };
  });
  const changed = all.flatMap(({ name, text, value, found }) => {
    let now = found === null ? value : valueFor(found, value);
    if (found?.part === 'url' && value === '' && isNamedIn(given, found.role, sql, ['host'])) now = '';
    if (value === '' && OWN_SECRET.test(name)) now = generatedSecret(name);
    if (value === '' && PORT_VARIABLE.test(name)) now = String(DEFAULT_PORT);
    // Many services do not listen in a test environment.
    if (name === 'NODE_ENV' && value === 'test') now = 'development';
    return now === text ? [] : [[name, now] as const];
  });
  const isNamed = sql === null || isNamedIn(given, sql, sql);
  const usual = isNamed ? {} : { DATABASE_URL: valueFor({ role: sql, part: 'url' }, '') };
  // pg reads these itself, so a project may mention only some of them.
  const usesPg = sql === 'postgres' && (!isNamed || 'PGDATABASE' in given);
  const defaults = Object.entries({ PGHOST: NODE_NAMES.postgres, PGUSER: 'app', PGDATABASE: 'app' });
  const forPg = Object.fromEntries(defaults.filter(([name]) => usesPg && !(name in given)));
  return { ...usual, ...forPg, ...Object.fromEntries(changed) };
}

/** Whether each `$NAME` in a text is a known variable. In braces, an unknown one is empty. */
function expandsCleanly(text: string, variables: Variables): boolean {
  return [...text.matchAll(/\$([A-Za-z_]\w*|\$)/g)].every(([, name = '']) => Object.hasOwn(variables, name));
}

function valueFor({ role, part }: ServerVariable, value: string): string {
  const [host, port] = [NODE_NAMES[role], PORTS[role][0]];
  const isSql = role === 'postgres' || role === 'mariadb';
  switch (part) {
    case 'host':
      return host;
    case 'port':
      return String(port);
    case 'address':
      return `${host}:${port}`;
    case 'tls':
      return /^(?:true|1)$/i.test(value) ? 'false' : value;
    case 'database':
    case 'user':
    case 'password':
      return value === '' && isSql ? 'app' : value;
    case 'url': {
      // The login and the options are those of another deployment, such as the name of its replica set.
      if (role === 'mongodb')
        return `${SCHEMES[role]}://${host}:${port}${value === '' ? '/app' : (/\/\/[^/?]*(\/[^?]*)/.exec(value)?.[1] ?? '')}`;
      const [, login = isSql ? 'app:app@' : '', path = isSql ? '/app' : '', query = ''] =
        /^\w+:\/\/([^/]*@)?[^/?]*(\/[^?]+)?\/?(?:\?(.*))?$/.exec(value) ?? [];
      const kept = query
        .split('&')
        .filter(
          (each) =>
            (each !== '' && !/^(?:ssl|channel_binding)|^host=/.test(each)) || each === 'sslmode=disable',
        );
      const scheme = PLAIN_SCHEME.exec(value)?.[0] ?? SCHEMES[role];
      return `${scheme}://${login}${host}:${port}${path}${kept.length === 0 ? '' : `?${kept.join('&')}`}`;
    }
  }
}
