import { isUtf8 } from 'node:buffer';
import { dirname, relative, resolve } from 'node:path';
import {
  envFilesAround,
  envFilesIn,
  isExampleFile,
  isWordOfProject,
  parseEnvFile,
  smallFile,
} from './env-files.ts';
import { Masker } from './markers.ts';
import { mayNameSecretFile, partsOf, secretsAmong } from './recognise.ts';
import type { Part, Variables } from './recognise.ts';
import type { Secret } from './secret-finder.ts';

/** The environment or an env file. */
interface Source {
  /** `environment`, or the file's path from the project's folder. */
  readonly name: string;
  readonly parts: readonly Part[];
  readonly isExample: boolean;
  /** Whether a later command would not find it without its name. */
  readonly isHidden: boolean;
}

const ENVIRONMENT = 'environment';
const MAX_KEY_BYTES = 8192;

/** Matches a value that may be an ordinary word of the project, such as the name of a table. */
const WORD = /^[a-z_]{1,16}$/i;

/** Replaces the characters that a marker cannot have. */
const inMarker = (name: string): string => name.replace(/\\/g, '/').replace(/[^\w./-]/g, '_');

/** Returns the parts of variables. The content of a key file that one names, from `folder`, is `NAME.content`. */
function partsIn(variables: Variables, folder: string): readonly Part[] {
  const contents = Object.entries(variables)
    .filter(([name, value]) => mayNameSecretFile(name, value))
    .map(([name, value]) => [`${name}.content`, smallFile(resolve(folder, value))] as const)
    .filter(([, bytes]) => bytes.length <= MAX_KEY_BYTES && isUtf8(bytes))
    .map(([name, bytes]) => [name, bytes.toString().trim()] as const);
  return [...Object.entries(variables), ...contents].flatMap(([name, value]) => partsOf(name, value));
}

/** The secrets of one project: those of the environment, and those of its private env files. */
export class KnownSecrets {
  private readonly directory: string;
  private readonly environment: () => Readonly<Record<string, string | undefined>>;
  /** The variables of the env files by their path. */
  private readonly files = new Map<string, readonly Part[]>();
  /** The files that a system names. Programs get their values, and not those of the environment. */
  private readonly named = new Set<string>();
  /** The files that a search has found. */
  private readonly found = new Set<string>();
  private readonly searched = new Set<string>();
  private ofEnvironment: Variables = {};
  private cached: { masker?: Masker; values?: ReadonlyMap<string, string> } = {};

  /** Begins with the environment and the env files in `directory` itself, which costs a run nothing that it would notice. */
  constructor(directory: string, environment: () => Readonly<Record<string, string | undefined>>) {
    this.directory = directory;
    this.environment = environment;
    this.addFound(envFilesIn(directory));
    this.readEnvironment();
  }

  /** Adds the env files around a folder with the user's code, and the variables that this code has set. */
  addFolder(folder: string): void {
    this.readEnvironment();
    if (this.searched.has(folder)) return;
    this.searched.add(folder);
    this.addFound(envFilesAround(folder));
  }

  /** Adds a file that a program loads, whatever its name is. */
  addFile(path: string): void {
    const file = resolve(this.directory, path);
    this.read(file);
    this.named.add(file);
  }

  /** Notices the variables that have been set since the last call. */
  readEnvironment(): void {
    const entries = Object.entries(this.environment()).filter(
      (entry): entry is [string, string] => entry[1] !== undefined,
    );
    const known = this.ofEnvironment;
    if (
      entries.length === Object.keys(known).length &&
      entries.every(([name, value]) => known[name] === value)
    )
      return;
    this.ofEnvironment = Object.fromEntries(entries);
    this.cached = {};
  }

  private addFound(files: readonly string[]): void {
    for (const file of files) {
      this.found.add(file);
      this.read(file);
    }
  }

  private read(file: string): void {
    this.files.set(file, partsIn(parseEnvFile(smallFile(file)), dirname(file)));
    this.cached = {};
  }

  /** The sources in the order in which a name is looked up. */
  private sources(): readonly Source[] {
    const files = [...this.files]
      .map(([file, parts]) => ({
        name: inMarker(relative(this.directory, file)),
        parts,
        isExample: isExampleFile(file),
        isHidden: !this.found.has(file),
        isNamed: this.named.has(file),
      }))
      .sort((a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1));
    const own = files.filter(({ isExample }) => !isExample);
    return [
      ...own.filter(({ isNamed }) => isNamed),
      {
        name: ENVIRONMENT,
        parts: partsIn(this.ofEnvironment, this.directory),
        isExample: false,
        isHidden: false,
      },
      ...own.filter(({ isNamed }) => !isNamed),
      ...files.filter(({ isExample }) => isExample),
    ];
  }

  /** Returns all secrets. A name is followed by its source, as in `API_KEY@.env.test`, if it is not enough to find the value. */
  all(): readonly Secret[] {
    const sources = this.sources();
    const partsOfAll = (isExample: boolean): readonly Part[] =>
      sources.filter((source) => source.isExample === isExample).flatMap(({ parts }) => parts);
    const published = new Set(partsOfAll(true).map(({ value }) => value));
    const valuesByName = new Map<string, Set<string>>();
    for (const { name, value } of partsOfAll(false))
      valuesByName.set(name, (valuesByName.get(name) ?? new Set()).add(value));
    return sources
      .filter(({ isExample }) => !isExample)
      .flatMap((source) =>
        secretsAmong(source.parts, source.name === ENVIRONMENT ? ENVIRONMENT : 'file')
          .filter(({ value }) => !published.has(value))
          .filter(
            ({ value }) =>
              !WORD.test(value) || ![...this.searched].some((each) => isWordOfProject(value, each)),
          )
          .map(({ name, value }) => ({
            name:
              inMarker(name) +
              (valuesByName.get(name)?.size === 1 && !source.isHidden ? '' : `@${source.name}`),
            value,
          })),
      );
  }

  get masker(): Masker {
    return (this.cached.masker ??= new Masker(this.all()));
  }

  /** Returns the current value for the name in a marker. If its source lacks it, any other may have it. */
  valueOf(name: string): string | undefined {
    const [plain = '', source = ENVIRONMENT] = name.split('@');
    if (source !== ENVIRONMENT && !this.files.has(resolve(this.directory, source)))
      this.read(resolve(this.directory, source));
    this.cached.values ??= new Map(
      [...this.sources()]
        .reverse()
        .flatMap((each) =>
          each.parts.flatMap((part) => [
            [inMarker(part.name), part.value] as const,
            [`${inMarker(part.name)}@${each.name}`, part.value] as const,
          ]),
        ),
    );
    const { values } = this.cached;
    // A new password may have nothing to escape.
    return values.get(name) ?? values.get(plain) ?? values.get(plain.replace(/\.escaped$/, ''));
  }
}
