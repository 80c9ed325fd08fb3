import { maskUncut } from '../../../platform/secrets/secrets.ts';
import type { Variables } from '../project/env-file.ts';
import type { ServerRole } from '../project/server-variables.ts';
import { NODE_NAMES } from './guess.ts';
import type { Guess } from './guess.ts';
import { LOCAL_ENV_FILE, storedForm } from './secrets.ts';

const FUNCTIONS: Readonly<Record<ServerRole, string>> = {
  postgres: 'postgres',
  mariadb: 'mariadb',
  mongodb: 'mongodb',
  redis: 'redis',
  mail: 'smtpService',
};

const quoted = (text: string): string =>
  `'${JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
const listed = (texts: readonly string[]): string =>
  texts.length === 1 ? quoted(texts.join('')) : `[${texts.map(quoted).join(', ')}]`;

/** Formats JSON as an expression. A string that is the value of one of the `credentials` becomes a reference to it. */
function expressionOf(value: unknown, credentials: Variables): string {
  if (typeof value === 'string') {
    const stored = storedForm(value);
    const name = Object.keys(credentials).find((each) => credentials[each] === stored);
    if (name === undefined) return quoted(value);
    return stored === value ? `local.${name}!` : `decodeURIComponent(local.${name}!)`;
  }
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map((each) => expressionOf(each, credentials)).join(', ')}]`;
  const fields = Object.entries(value).map(
    ([key, each]) => `${/^[a-z]\w*$/i.test(key) ? key : quoted(key)}: ${expressionOf(each, credentials)}`,
  );
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

/**
 * The module `lockstep/system.ts` for a project. Without a start command, it has only the servers. It reads the
 * `credentials` of its workload from the local env file.
 */
export function systemText(guess: Guess, credentials: Variables = {}): string {
  const { start, port, localhost, envFiles, env, servers, database, mongoLogin, schema, migrate } = guess;
  const { workload, leftOut = [] } = guess;
  const hasCredentials = Object.keys(credentials).length > 0;
  const client =
    Object.keys(workload?.client ?? {}).length === 0 ? '' : expressionOf(workload?.client, credentials);
  const requests = (workload?.requests ?? []).map(
    (request) => `      ${expressionOf(request, credentials)},\n`,
  );
  const untested = [...new Set(leftOut.map(({ route }) => `    ${quoted(maskUncut(route))},`))];
  const shared = envFiles.length === 0 ? 'env' : 'envFile, env';
  const optionsOf = (role: ServerRole): string => {
    const forSql = [
      role === 'mariadb' ? [`database: ${quoted(database || 'app')}`] : [],
      schema.length === 0 ? [] : [`schema: ${listed(schema.map((path) => `../${path}`))}`],
      migrate === null ? [] : [`migrate: { command: ${quoted(migrate)}, ${shared} }`],
    ].flat();
    const options = [
      ...(NODE_NAMES[role] === 'db' ? forSql : []),
      ...(role === 'mongodb' && mongoLogin !== null
        ? [`users: { ${mongoLogin.map(quoted).join(': ')} }`]
        : []),
      ...(localhost[role] === undefined ? [] : [`localhost: ${localhost[role]}`]),
    ];
    return options.length === 0 ? '' : `{ ${options.join(', ')} }`;
  };
  const imported = [
    'defineSystem',
    'httpClient',
    start === null ? 'always' : 'program',
    ...servers.map((role) => FUNCTIONS[role]),
  ];
  const variables = Object.entries(env).map(
    ([name, value]) => `  ${/^\w+$/.test(name) ? name : quoted(name)}: ${quoted(value)},\n`,
  );
  return [
    ...(hasCredentials
      ? ["import { readFileSync } from 'node:fs';", "import { parseEnv } from 'node:util';"]
      : []),
    `import { ${imported.sort().join(', ')} } from 'lockstep';`,
    '',
    ...(envFiles.length === 0 ? [] : [`const envFile = ${listed(envFiles)};`]),
    '// The name of a node is its host name. Recorded tests get these variables too.',
    `const env = {${variables.length === 0 ? '' : '\n'}${variables.join('')}};`,
    ...(hasCredentials
      ? [
          '// The credentials of the tests are in a file that Git ignores.',
          `const local = parseEnv(readFileSync(new URL('${LOCAL_ENV_FILE}', import.meta.url), 'utf8'));`,
        ]
      : []),
    '',
    'export default defineSystem({',
    '  nodes: {',
    ...servers.map((role) => `    ${NODE_NAMES[role]}: ${FUNCTIONS[role]}(${optionsOf(role)}),`),
    ...(start === null
      ? []
      : [
          '    // Remove `tolerate` if a crash should fail the run even while a database is down.',
          `    service: program(${quoted(start)}, { ${shared}, tolerate: [/connect|ECONN|EPIPE|ETIMEDOUT/i] }),`,
        ]),
    `    client: httpClient(${client}),`,
    '  },',
    start === null
      ? `  properties: [always('nothing', () => true)],`
      : workload !== undefined
        ? `  requests: {\n    client: [\n${requests.join('')}    ],\n  },`
        : `  requests: { client: [{ url: 'http://service:${port}/' }] },`,
    ...(untested.length === 0
      ? []
      : [
          '  // The tests reach these routes, but no seed is seen to do what they do.',
          '  untested: [',
          ...untested,
          '  ],',
        ]),
    '});',
    '',
  ].join('\n');
}
