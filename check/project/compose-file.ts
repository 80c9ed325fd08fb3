import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { expand } from './env-file.ts';
import type { Variables } from './env-file.ts';
import { PORTS } from './server-variables.ts';
import type { ServerRole } from './server-variables.ts';
import { readProjectFile } from './text-file.ts';

/** A service of a Compose file. */
export interface ComposeService {
  readonly file: string;
  readonly name: string;
  /** Without registry and tag; empty for one that is built from the project. */
  readonly image: string;
  readonly environment: Variables;
  /** Null: Lockstep has no such server. */
  readonly role: ServerRole | null;
  /** The host's ports that lead to the server. */
  readonly ports: readonly number[];
  /** SQL files and folders that the image runs at its first start, from the project's folder. */
  readonly initialSql: readonly string[];
}

const IMAGES: readonly (readonly [RegExp, ServerRole])[] = [
  [/^(?:postgres(?:ql)?|postgis|pgvector|timescaledb.*)$/, 'postgres'],
  [/^(?:mysql(?:-server)?|mariadb|percona.*)$/, 'mariadb'],
  [/^mongo(?:db(?:-community-server)?)?$/, 'mongodb'],
  [/^(?:redis(?:-stack.*)?|valkey)$/, 'redis'],
  [/^(?:maildev|mailhog|mailpit|mailcatcher|smtp4dev)$/, 'mail'],
];

const FOR_DEVELOPMENT = /compose[._-](?:override|dev|development|local)\.ya?ml$/;

/** The project's Compose files, the main one first. */
export function composeFiles(directory: string): readonly string[] {
  return ['.', 'docker', 'infra', 'test', 'tests']
    .filter((folder) => statSync(join(directory, folder), { throwIfNoEntry: false })?.isDirectory() === true)
    .flatMap((folder) => readdirSync(join(directory, folder)).map((name) => join(folder, name)))
    .filter((file) => /(?:^|\/)(?:docker-)?compose[\w.-]*\.ya?ml$/.test(file))
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
}

/** The services of the main file, with the variables that the files for development add. Null if it is no valid YAML. */
export function developmentServices(
  directory: string,
  main: string,
  variables: Variables,
): readonly ComposeService[] | null {
  const overrides = composeFiles(directory)
    .filter((file) => file !== main && FOR_DEVELOPMENT.test(file))
    .map((file) => servicesIn(directory, file) ?? {});
  const added = (name: string): readonly Variables[] =>
    overrides.map((services) => environmentOf(services[name], variables));
  return (
    composeServices(directory, main, variables)?.map((service) => ({
      ...service,
      environment: Object.assign({}, service.environment, ...added(service.name)) as Variables,
    })) ?? null
  );
}

/** By name. Null if the file is no valid YAML. */
function servicesIn(directory: string, file: string): Readonly<Record<string, unknown>> | null {
  const document = parseDocument(readProjectFile(join(directory, file)) ?? '', {
    merge: true,
    uniqueKeys: false,
  });
  let content: unknown;
  try {
    content = document.toJS();
  } catch {
    return null; // an alias without an anchor
  }
  return document.errors.length > 0 ? null : fieldsOf(fieldsOf(content)['services']);
}

/** Null if the file is no valid YAML. */
export function composeServices(
  directory: string,
  file: string,
  variables: Variables,
): readonly ComposeService[] | null {
  const services = servicesIn(directory, file);
  if (services === null) return null;
  const text = (value: unknown): string => textOf(value, variables);
  /** `[source, target]` of each entry of `ports` or `volumes`. */
  const pairs = (list: unknown): readonly (readonly string[])[] =>
    (Array.isArray(list) ? list : []).map((entry: unknown) => {
      const { source, published = source, target } = fieldsOf(entry);
      return target === undefined
        ? text(entry)
            .replace(/:(?:r[ow]|[zZ])$|\/tcp$/, '')
            .split(':')
            .slice(-2)
        : [text(published), text(target)];
    });
  return Object.entries(services).flatMap(([name, service]) => {
    const { image, build, ports, volumes } = fieldsOf(service);
    const base = build === undefined ? /([^/:@]+)(?:[:@][^/]*)?$/.exec(text(image))?.[1] : '';
    if (base === undefined) return [];
    const role = IMAGES.find(([pattern]) => pattern.test(base))?.[1] ?? null;
    const published = pairs(ports).filter(
      ([, target]) => role !== null && PORTS[role].includes(Number(target)),
    );
    const initialSql = pairs(volumes)
      .filter(
        ([source = '', target = '']) =>
          source.startsWith('.') && /^\/docker-entrypoint-initdb\.d(?:\/|\/.*\.sql)?$/.test(target),
      )
      .map(([source = '']) => join(file, '..', source))
      .filter((path) => existsSync(join(directory, path)));
    return [
      {
        file,
        name,
        image: base,
        environment: environmentOf(service, variables),
        role,
        ports: published.map(([port]) => Number(port)),
        initialSql,
      },
    ];
  });
}

function environmentOf(service: unknown, variables: Variables): Variables {
  const { environment } = fieldsOf(service);
  const assignments = Array.isArray(environment)
    ? environment.map((entry) => /^([^=]*)=?(.*)$/s.exec(textOf(entry, variables))?.slice(1) ?? [])
    : Object.entries(fieldsOf(environment)).map(([key, value]) => [key, textOf(value, variables)]);
  return Object.fromEntries(assignments.map(([key = '', value = '']) => [key, value]));
}

function textOf(value: unknown, variables: Variables): string {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
    ? expand(String(value), variables)
    : '';
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
}
