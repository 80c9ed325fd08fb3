import type { ServerRole } from '../project/server-variables.ts';
import { NODE_NAMES } from './guess.ts';
import type { Guess } from './guess.ts';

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

/** The module `lockstep/system.ts` for a project. Without a start command, it has only the servers. */
export function systemText({
  start,
  port,
  localhost,
  envFiles,
  env,
  servers,
  database,
  mongoLogin,
  schema,
  migrate,
}: Guess): string {
  const shared = envFiles.length === 0 ? 'env' : 'envFile, env';
  const optionsOf = (role: ServerRole): string => {
    const forSql = [
      role === 'mariadb' ? [`database: ${quoted(database)}`] : [],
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
    `import { ${imported.sort().join(', ')} } from 'lockstep';`,
    '',
    ...(envFiles.length === 0 ? [] : [`const envFile = ${listed(envFiles)};`]),
    '// The name of a node is its host name. Recorded tests get these variables too.',
    `const env = {${variables.length === 0 ? '' : '\n'}${variables.join('')}};`,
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
    '    client: httpClient(),',
    '  },',
    start === null
      ? `  properties: [always('nothing', () => true)],`
      : `  requests: { client: [{ url: 'http://service:${port}/' }] },`,
    '});',
    '',
  ].join('\n');
}
