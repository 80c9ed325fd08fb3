import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { joinPath } from '../../../reports/paths.ts';
import { expand, readEnvFile } from './env-file.ts';
import type { Variables } from './env-file.ts';
import { PORTS } from './server-variables.ts';
import type { ServerRole } from './server-variables.ts';
import { fieldsOf, listOf, readYamlFile } from './yaml-file.ts';

/** A service of a Compose file. */
export interface ComposeService {
  readonly file: string;
  readonly name: string;
  /** The name without registry and tag. It is empty for a service that is built. */
  readonly image: string;
  /** Whether it is built from the project's folder. */
  readonly isProject: boolean;
  /** The variables of `environment`. */
  readonly environment: Variables;
  /** The existing files of `env_file`, from the project's folder. Later ones take precedence. */
  readonly envFiles: readonly string[];
  /** Null if Lockstep has no such server. */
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
/** Files can include or extend each other in a cycle. */
const MAX_DEPTH = 8;

/** A part of a service's definition, with the file that its relative paths start from. */
interface Layer {
  readonly file: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

/** The layers of each service by its name. Later ones take precedence. */
type Definitions = ReadonlyMap<string, readonly Layer[]>;

/** The project's Compose files, the main one first. */
export function composeFiles(directory: string): readonly string[] {
  return ['.', 'docker', 'infra', 'test', 'tests']
    .filter(
      (folder) => statSync(joinPath(directory, folder), { throwIfNoEntry: false })?.isDirectory() === true,
    )
    .flatMap((folder) => readdirSync(joinPath(directory, folder)).map((name) => joinPath(folder, name)))
    .filter((file) => /(?:^|\/)(?:docker-)?compose[\w.-]*\.ya?ml$/.test(file))
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
}

/** The services of the main file, merged with the files for development. Returns null if the main file is not valid YAML. */
export function developmentServices(
  directory: string,
  main: string,
  variables: Variables,
): readonly ComposeService[] | null {
  const overrides = composeFiles(directory).filter((file) => file !== main && FOR_DEVELOPMENT.test(file));
  return composeServices(directory, main, variables, overrides);
}

/** The services of a file, with what it includes and extends. Returns null if the file is not valid YAML. */
export function composeServices(
  directory: string,
  file: string,
  variables: Variables,
  overrides: readonly string[] = [],
): readonly ComposeService[] | null {
  const main = definitionsIn(directory, file);
  if (main === null) return null;
  const merged = merge([main, ...overrides.map((each) => definitionsIn(directory, each))]);
  // Compose interpolates the variables of the .env beside the file.
  const known = { ...readEnvFile(joinPath(directory, dirname(file), '.env')), ...variables };
  return [...merged].flatMap(([name, layers]) => serviceOf(directory, { name, file, layers }, known) ?? []);
}

function merge(all: readonly (Definitions | null)[]): Definitions {
  const merged = new Map<string, Layer[]>();
  for (const [name, layers] of all.flatMap((each) => [...(each ?? [])]))
    merged.getOrInsert(name, []).push(...layers);
  return merged;
}

function definitionsIn(directory: string, file: string, depth = 0): Definitions | null {
  const content = depth > MAX_DEPTH ? null : readYamlFile(joinPath(directory, file));
  if (content === null) return null;
  const included = listOf(content['include'])
    .flatMap((entry) => listOf(fieldsOf(entry)['path'] ?? entry))
    .map((path) => definitionsIn(directory, joinPath(file, '..', String(path)), depth + 1));
  const own = Object.keys(fieldsOf(content['services'])).map(
    (name) => [name, layersOf(directory, file, name)] as const,
  );
  return merge([...included, new Map(own)]);
}

function layersOf(directory: string, file: string, name: string, depth = 0): readonly Layer[] {
  const fields = fieldsOf(fieldsOf(readYamlFile(joinPath(directory, file))?.['services'])[name]);
  const { service = fields['extends'], file: other } = fieldsOf(fields['extends']);
  const baseFile = typeof other === 'string' ? joinPath(file, '..', other) : file;
  const base =
    typeof service === 'string' && depth < MAX_DEPTH ? layersOf(directory, baseFile, service, depth + 1) : [];
  return [...base, { file, fields }];
}

function serviceOf(
  directory: string,
  { name, file, layers }: { readonly name: string; readonly file: string; readonly layers: readonly Layer[] },
  variables: Variables,
): ComposeService | null {
  const text = (value: unknown): string =>
    ['string', 'number', 'boolean'].includes(typeof value) ? expand(String(value), variables) : '';
  const last = (key: string): Layer | undefined => layers.findLast(({ fields }) => fields[key] !== undefined);
  /** The entries of a list in all layers, each with a function that resolves its paths. */
  const entries = (key: string) =>
    layers.flatMap((layer) =>
      listOf(layer.fields[key]).map((entry) => ({
        entry,
        pathOf: (path: string) => joinPath(layer.file, '..', path),
      })),
    );
  /** `[source, target]` of an entry of `ports` or `volumes`. */
  const pairOf = (entry: unknown): readonly string[] => {
    const { source, published = source, target } = fieldsOf(entry);
    if (target !== undefined) return [text(published), text(target)];
    return text(entry)
      .replace(/:(?:r[ow]|[zZ])$|\/tcp$/, '')
      .split(':')
      .slice(-2);
  };
  const exists = (path: string): boolean => existsSync(joinPath(directory, path));

  const built = last('build');
  const image =
    built === undefined ? /([^/:@]+)(?:[:@][^/]*)?$/.exec(text(last('image')?.fields['image']))?.[1] : '';
  if (image === undefined) return null;
  const role = IMAGES.find(([pattern]) => pattern.test(image))?.[1] ?? null;
  const context = text(fieldsOf(built?.fields['build'])['context'] ?? built?.fields['build']);
  const folder = resolve(directory, built?.file ?? '', '..', context);
  const environment = layers.flatMap(({ fields: { environment: given } }) =>
    Array.isArray(given)
      ? given.map((entry) => /^([^=]*)(?:=(.*))?$/s.exec(text(entry))?.slice(1) ?? [])
      : Object.entries(fieldsOf(given)).map(([key, value]) => [
          key,
          value === null ? undefined : text(value),
        ]),
  );
  return {
    file,
    name,
    image,
    role,
    // A Dockerfile often has a folder of its own.
    isProject: built !== undefined && (folder === resolve(directory) || /^\.?docker$/.test(basename(folder))),
    // A name without a value passes on the variable of the shell.
    environment: Object.fromEntries(
      environment.map(([key = '', value]) => [key, value ?? text(`\${${key}}`)]),
    ),
    envFiles: entries('env_file')
      .map(({ entry, pathOf }) => pathOf(text(fieldsOf(entry)['path'] ?? entry)))
      .filter((path) => statSync(joinPath(directory, path), { throwIfNoEntry: false })?.isFile() === true),
    ports: entries('ports')
      .map(({ entry }) => pairOf(entry))
      .filter(([, target]) => role !== null && PORTS[role].includes(Number(target)))
      .map(([port]) => Number(port)),
    initialSql: entries('volumes')
      .flatMap(({ entry, pathOf }) => {
        const [source = '', target = ''] = pairOf(entry);
        return source.startsWith('.') && /^\/docker-entrypoint-initdb\.d(?:\/|\/.*\.sql)?$/.test(target)
          ? pathOf(source)
          : [];
      })
      .filter(exists),
  };
}
