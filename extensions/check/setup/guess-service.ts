import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { CommandError, messageOf } from '../../../runner/host/command-error.ts';
import { composeFiles, developmentServices } from '../project/compose-file.ts';
import { readEnvFile } from '../project/env-file.ts';
import type { Variables } from '../project/env-file.ts';
import { PORTS, serverVariable } from '../project/server-variables.ts';
import type { ServerRole, SqlRole } from '../project/server-variables.ts';
import { readProjectFile } from '../project/text-file.ts';
import { isToolVariable } from '../project/tool-variables.ts';
import { findTestJob } from '../project/workflow-file.ts';
import { secretsIn } from './secrets.ts';
import type { Guess } from './guess.ts';
import { guessStart, guessTables } from './guess-scripts.ts';
import type { Scripts } from './guess-scripts.ts';
import {
  DEFAULT_PORT,
  PORT_VARIABLE,
  guessEnvFiles,
  guessOverrides,
  isNamedIn,
  variablesInSources,
} from './guess-variables.ts';
import { isExampleFile } from '../../../platform/secrets/env-files.ts';
import { KnownSecrets } from '../../../platform/secrets/known-secrets.ts';

const CLIENTS: Readonly<Record<ServerRole, RegExp>> = {
  postgres:
    /^(?:pg|postgres|pg-promise|slonik|@prisma\/adapter-pg|@mikro-orm\/postgresql|@fastify\/postgres)$/,
  mariadb: /^(?:mysql2?|mariadb|@prisma\/adapter-mariadb|@mikro-orm\/(?:mysql|mariadb)|@fastify\/mysql)$/,
  mongodb:
    /^(?:mongodb|mongoose|@nestjs\/mongoose|@typegoose\/typegoose|@mikro-orm\/mongodb|@fastify\/mongodb)$/,
  redis: /^(?:redis|ioredis|iovalkey|bull|bullmq|@fastify\/redis|@keyv\/redis|cache-manager-(?:io)?redis.*)$/,
  mail: /^(?:nodemailer|@nestjs-modules\/mailer|@adonisjs\/mail)$/,
};
const UNSUPPORTED_IMAGE =
  /rabbitmq|kafka|redpanda|elasticsearch|opensearch|nats|cassandra|clickhouse|memcached|mssql|minio|localstack|keycloak/;

/** Reads a project's scripts, packages, env files, Compose file and CI job. Nothing is executed. @throws {CommandError} */
export function guessService(directory: string, testCommand = ''): Guess {
  const { scripts, packages } = manifestOf(directory);
  const read = (files: readonly string[]): Variables =>
    Object.assign({}, ...files.map((file) => readEnvFile(join(directory, file)))) as Variables;
  const ownFiles = guessEnvFiles(directory);
  const [composeFile] = composeFiles(directory);
  // It is empty without a Compose file, and null if that file is not valid YAML.
  const compose =
    composeFile === undefined ? [] : developmentServices(directory, composeFile, read(ownFiles));
  const container = compose?.find(({ isProject }) => isProject);
  // The developer's own .env counts only if there is no example of it.
  const ofCompose = (container?.envFiles ?? []).filter((file) => !ownFiles.includes(file) && file !== '.env');
  const envFiles = [...ofCompose, ...ownFiles];
  const inFiles = read(envFiles);
  // An env file that is written for Compose often leaves the addresses of the servers to it.
  const ofContainer = Object.fromEntries(
    Object.entries(container?.environment ?? {}).filter(
      ([name, value]) =>
        ownFiles.length === 0 || (!(name in inFiles) && serverVariable(name, value, 'postgres') !== null),
    ),
  );
  const job = findTestJob(directory, testCommand);
  const ofJob = Object.fromEntries(
    Object.entries(job?.variables ?? {}).filter(([name]) => !isToolVariable(name)),
  );
  // The variables as the project sets them. Later sources take precedence.
  const given = {
    ...(envFiles.length === 0 ? variablesInSources(directory) : inFiles),
    ...ofContainer,
    ...ofJob,
  };
  const named = secretsIn(read(['.env', ...envFiles].filter((file) => !isExampleFile(file)))).filter(
    (secret) => !Object.values(read(envFiles.filter(isExampleFile))).some((value) => value.includes(secret)),
  );
  // Compose and the tests' job may also pass on secrets of other files, or of the environment.
  const known = new KnownSecrets(directory, () => process.env);
  known.addFolder(directory);
  const secrets = [...named, ...known.all().map(({ value }) => value)];

  const hasClient = (role: ServerRole): boolean => packages.some((name) => CLIENTS[role].test(name));
  const inCompose = (role: ServerRole): boolean => compose?.some((service) => service.role === role) === true;
  const inVariables = (role: ServerRole): boolean =>
    Object.entries(given).some(([name, value]) => serverVariable(name, value, null)?.role === role);
  const weightOf = (role: SqlRole): number =>
    [hasClient, inCompose, inVariables].filter((is) => is(role)).length;
  const likelier = weightOf('mariadb') > weightOf('postgres') ? 'mariadb' : 'postgres';
  const sql = weightOf(likelier) === 0 ? null : likelier;
  const others = (['redis', 'mail'] as const).filter(
    (role) => hasClient(role) || (inCompose(role) && inVariables(role)),
  );
  // A template may have the clients of both kinds of database, and use one.
  const mongoWeight = [hasClient, inCompose, inVariables].filter((is) => is('mongodb')).length;
  const hasMongo = mongoWeight >= (sql === null ? 1 : 2);
  const servers = [
    ...(sql === null ? [] : ([sql] as const)),
    ...(hasMongo ? (['mongodb'] as const) : []),
    ...others,
  ];

  const login = mongoLoginIn(Object.entries(given), secrets);
  // The variables that the system lists itself, in addition to its env files.
  const env = { ...ofContainer, ...ofJob, ...guessOverrides(given, servers, sql), ...login.env };
  const localhost = servers
    .filter((role) => role !== 'mail' && !isNamedIn(given, role, sql))
    .map(
      (role) =>
        [
          role,
          compose?.find((service) => service.role === role)?.ports.find((port) => port > 0) ?? PORTS[role][0],
        ] as const,
    );
  const variables = Object.entries({ ...given, ...env });
  const initialSql = compose?.find(({ role }) => role === sql)?.initialSql ?? [];
  const tables =
    sql === null
      ? { schema: [], migrate: null, missing: [] }
      : guessTables(directory, scripts, initialSql, job?.commands ?? []);
  const unset = variables
    .filter(([name, value]) => value === '' && name !== 'NODE_ENV')
    .map(([name]) => name);
  const needsDotEnv = [...scripts.values()].some((line) =>
    /env-cmd(?! +(?:-f|--file))|--env-file[= ]\.env(?:\s|$)/.test(line),
  );
  return {
    ...guessStart(directory, scripts),
    workflow: job?.file ?? null,
    secrets,
    port: Number(
      variables.find(([name, value]) => PORT_VARIABLE.test(name) && /^\d{1,5}$/.test(value))?.[1] ??
        DEFAULT_PORT,
    ),
    envFiles,
    env,
    servers,
    localhost: Object.fromEntries(localhost),
    database: sql === null ? '' : databaseIn(variables, sql),
    mongoLogin: login.mongoLogin,
    ...tables,
    tableProblems: tables.missing,
    missing: [
      ...(needsDotEnv && !existsSync(join(directory, '.env'))
        ? [
            `Scripts of package.json read .env, which does not exist${envFiles.length === 0 ? '' : `: copy ${envFiles[0]} to it`}.`,
          ]
        : []),
      ...tables.missing,
      ...(envFiles.length === 0 && unset.length > 0
        ? [`There is no example env file, and the sources also read ${unset.join(', ')}.`]
        : []),
      ...(compose === null ? [`${composeFile} is not valid YAML, and was not used.`] : []),
      ...(compose ?? [])
        .filter(({ image }) => UNSUPPORTED_IMAGE.test(image))
        .map(
          ({ file, name, image }) =>
            `${file} has the service ${name} (${image}), for which the system has no node.`,
        ),
    ],
  };
}

function databaseIn(variables: readonly (readonly [string, string])[], sql: SqlRole): string {
  const names = variables.flatMap(([name, value]) => {
    const found = name.includes('TEST') ? null : serverVariable(name, value, sql);
    if (found?.role !== sql) return [];
    return found.part === 'database'
      ? [value]
      : found.part === 'url'
        ? (/\/\/[^/]*\/([^?]+)/.exec(value)?.[1] ?? [])
        : [];
  });
  return names[0] ?? '';
}

/** The login that variables name for MongoDB. A secret password is replaced, because the system lists it. */
function mongoLoginIn(
  variables: readonly (readonly [string, string])[],
  secrets: readonly string[],
): Pick<Guess, 'mongoLogin' | 'env'> {
  const [user, password] = ['user', 'password'].map((part) =>
    variables.find(([name, value]) => {
      const found = serverVariable(name, value, null);
      return found?.role === 'mongodb' && found.part === part && value !== '';
    }),
  );
  if (user === undefined || password === undefined) return { mongoLogin: null, env: {} };
  return secrets.includes(password[1])
    ? { mongoLogin: [user[1], 'app'], env: { [password[0]]: 'app' } }
    : { mongoLogin: [user[1], password[1]], env: {} };
}

function manifestOf(directory: string): { readonly scripts: Scripts; readonly packages: readonly string[] } {
  const text = readProjectFile(join(directory, 'package.json'));
  if (text === null)
    throw new CommandError('usage', 'there is no package.json here: run this in the folder of the service');
  let manifest: Readonly<Record<string, object | undefined>>;
  try {
    manifest = Object(JSON.parse(text)) as typeof manifest;
  } catch (error) {
    throw new CommandError('usage', messageOf(error), { position: { file: 'package.json' } });
  }
  const scripts = Object.entries(manifest['scripts'] ?? {}).filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string',
  );
  return {
    scripts: new Map(scripts),
    packages: Object.keys({ ...manifest['dependencies'], ...manifest['devDependencies'] }),
  };
}
