import { isUtf8 } from 'node:buffer';
import { dirname, relative, resolve } from 'node:path';
import {
  envFilesAround,
  envFilesIn,
  isExampleFile,
  parseEnvFile,
  settingsFilesIn,
  smallFile,
  sourcesIn,
} from './env-files.ts';
import { isLocator } from './locators.ts';
import { Masker } from './markers.ts';
import { Origins } from './origins.ts';
import { credentialsIn, hideCredentials } from './positions.ts';
import {
  isCredentialName,
  looksGenerated,
  mayNameSecretFile,
  partsOf,
  partsOfSetting,
  secretsAmong,
} from './recognise.ts';
import type { Part, Variables } from './recognise.ts';
import type { Secret } from './secret-finder.ts';
import { SeenCredentials } from './seen-credentials.ts';
import { isTable, mayHoldSettings, parseSettings } from './settings-files.ts';

/** The environment, an env file or a configuration file. */
interface Source {
  /** `environment`, or the file's path from the project's folder. */
  readonly name: string;
  readonly parts: readonly Part[];
  readonly isExample: boolean;
  /** Whether a later command would not find it without its name. */
  readonly isHidden: boolean;
  readonly isSettings?: true;
}

const ENVIRONMENT = 'environment';
/** The origin, in a marker, of a value that only the requests of the system have. */
const REQUESTS = 'system.requests';
const MAX_KEY_BYTES = 8192;
/** Each secret slows all output down, and a file with more of them holds data. Their position still shows the others. */
const MAX_SECRETS_OF_SETTINGS = 100;

/** Matches a value that may be an ordinary word of the project, such as the name of a table. */
const WORD = /^[a-z_]{1,16}$/i;

/** Replaces the characters that a marker cannot have. */
const inMarker = (name: string): string => name.replace(/\\/g, '/').replace(/[^\w./-]/g, '_');

/** A marker's path must lead to the file again, so other characters are escaped in it. */
const escapedPath = (path: string): string =>
  path.replace(/\\/g, '/').replace(/[^\w./-]/g, (each) => `_u${each.charCodeAt(0)}_`);
const unescapedPath = (name: string): string =>
  name.replace(/_u(\d+)_/g, (_escape, code: string) => String.fromCharCode(Number(code)));

/** Returns the parts of variables. The content of a key file that one names, from `folder`, is `NAME.content`. */
function partsIn(variables: Variables, folder: string): readonly Part[] {
  const contents = Object.entries(variables)
    .filter(([name, value]) => mayNameSecretFile(name, value))
    .map(([name, value]) => [`${name}.content`, smallFile(resolve(folder, value))] as const)
    .filter(([, bytes]) => bytes.length <= MAX_KEY_BYTES && isUtf8(bytes))
    .map(([name, bytes]) => [name, bytes.toString().trim()] as const);
  return [...Object.entries(variables), ...contents].flatMap(([name, value]) => partsOf(name, value));
}

/** The secrets of one project: those of the environment, and those of its files, and those that have served as credentials. */
export class KnownSecrets {
  readonly seen = new SeenCredentials();
  private readonly directory: string;
  private readonly environment: () => Readonly<Record<string, string | undefined>>;
  /** The variables of the env files by their path. */
  private readonly files = new Map<string, readonly Part[]>();
  /** The settings of the configuration files by their path. */
  private readonly settings = new Map<string, readonly Part[]>();
  /** The texts of the source files, by the folder that they are in. They are read when a value may be public. */
  private readonly code = new Map<string, readonly string[]>();
  /** The files that a system names. Programs get their values, and not those of the environment. */
  private readonly named = new Set<string>();
  /** The files that a search has found. */
  private readonly found = new Set<string>();
  private readonly searched = new Set<string>();
  private readonly origins = new Origins();
  /** The credentials that a later run needs. In any source, they are secret whatever their name is. */
  private readonly used = new Set<string>();
  /** The names of those that are no variable and no setting, by their value. */
  private readonly located = new Map<string, string>();
  /** The values of the locators that have been looked up. */
  private readonly ofLocators = new Map<string, string | undefined>();
  private readonly shownMaskers = new WeakMap<Masker, Masker>();
  private ofEnvironment: Variables = {};
  private cached: { masker?: Masker; declared?: Masker; values?: ReadonlyMap<string, string> } = {};

  /** Begins with the environment and the env files in `directory` itself, which costs a run nothing that it would notice. */
  constructor(directory: string, environment: () => Readonly<Record<string, string | undefined>>) {
    this.directory = directory;
    this.environment = environment;
    this.origins.addFolder(directory);
    this.addFound(envFilesIn(directory));
    this.readEnvironment();
  }

  /** Adds the env files around a folder with the user's code, and the variables that this code has set. */
  addFolder(folder: string): void {
    this.readEnvironment();
    if (this.searched.has(folder)) return;
    this.searched.add(folder);
    this.origins.addFolder(folder);
    this.addFound(envFilesAround(folder));
    for (const file of settingsFilesIn(folder)) this.readSettings(file);
    this.cached = {};
  }

  /** Adds a file that a program has opened. It may hold settings. */
  addOpened(file: string): void {
    if (!file.includes('node_modules')) this.origins.addFile(file);
    if (!mayHoldSettings(file) || this.settings.has(file)) return;
    this.readSettings(file);
    if (this.settings.get(file)?.some(({ isNamedSecret }) => isNamedSecret) !== true) return;
    // Only the threads that make runs open it.
    for (const { name, value } of this.all())
      if (name.endsWith(`@${this.nameOf(file)}`)) this.seen.add(value);
  }

  /** Adds files from which a credential may have come. */
  addPossibleOrigins(files: readonly string[]): void {
    for (const file of files) this.origins.addFile(file);
  }

  /** Adds the requests of a system, as JSON. Loading it gives their credentials again, wherever it gets them from. */
  addRequests(json: string, nodes: readonly string[]): void {
    this.seen.addPublic(nodes);
    const values = credentialsIn(json, true);
    for (const value of values) this.seen.add(value);
    // The JSON may have a value only escaped or encoded.
    const decoded = values.map((value) => `\ncredential\t${value}`).join('');
    this.origins.addText(resolve(this.directory, REQUESTS), json + decoded);
    this.ofLocators.clear();
  }

  /** Traces the credentials in a later run's input to their variables and files, so that markers can replace them. */
  addUsedIn(input: string): void {
    const values = this.seen.allIn(input).filter((value) => !this.used.has(value));
    if (values.length === 0) return;
    for (const value of values) this.used.add(value);
    if (this.sources().some(({ parts }) => parts.some(({ value }) => values.includes(value))))
      delete this.cached.masker;
    const { masker } = this;
    for (const value of values) {
      // A login or a token that is made from a secret follows that secret's rotation.
      if (masker.mask(value, 'ellipses') !== value || this.isPublished(value)) continue;
      const origin = this.origins.find(value);
      if (origin === null) continue;
      this.located.set(value, `${origin.locator}@${this.nameOf(origin.path)}`);
      delete this.cached.masker;
    }
  }

  /** Whether a template, such as `.env.example`, has a value. */
  isPublished(value: string): boolean {
    return [...this.files, ...this.settings].some(
      ([file, parts]) => isExampleFile(file) && parts.some((part) => part.value === value),
    );
  }

  private nameOf(file: string): string {
    return escapedPath(relative(this.directory, file));
  }

  private readSettings(file: string): void {
    if (this.settings.has(file) || this.files.has(file)) return;
    const parts = Object.entries(parseSettings(file, smallFile(file))).flatMap(([name, value]) =>
      partsOfSetting(name, value),
    );
    // No name finds a cell again after rows have been added, but a locator does.
    this.settings.set(file, isTable(file) ? [] : parts);
    if (isTable(file)) for (const { value } of secretsAmong(parts, ENVIRONMENT)) this.seen.add(value);
    else if (parts.some(({ isNamedSecret, value }) => isNamedSecret || this.used.has(value)))
      this.cached = {};
    else delete this.cached.values;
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
      ...[...this.settings]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([file, parts]) => ({
          name: this.nameOf(file),
          parts,
          isExample: isExampleFile(file),
          isHidden: true,
          isSettings: true as const,
        })),
    ];
  }

  /** Returns all secrets. A name is followed by its source, as in `API_KEY@.env.test`, if it is not enough to find the value. */
  all(): readonly Secret[] {
    return [...this.ofSources(this.used), ...Array.from(this.located, ([value, name]) => ({ name, value }))];
  }

  private ofSources(used: ReadonlySet<string>): readonly Secret[] {
    const sources = this.sources();
    const valuesByName = new Map<string, Set<string>>();
    for (const { name, value } of sources.flatMap((each) =>
      each.isExample || each.isSettings ? [] : each.parts,
    ))
      valuesByName.set(name, (valuesByName.get(name) ?? new Set()).add(value));
    return sources
      .filter(({ isExample }) => !isExample)
      .flatMap((source) =>
        secretsAmong(
          source.parts.map((part) => (used.has(part.value) ? { ...part, isNamedSecret: true } : part)),
          source.name === ENVIRONMENT || source.isSettings ? ENVIRONMENT : 'file',
        )
          .slice(0, source.isSettings ? MAX_SECRETS_OF_SETTINGS : Infinity)
          .filter(({ value }) => !this.isPublished(value))
          .filter((part) => used.has(part.value) || !this.isPublic(part))
          .map(({ name, value }) => ({
            name:
              inMarker(name) +
              (valuesByName.get(name)?.size === 1 && !source.isHidden ? '' : `@${source.name}`),
            value,
          })),
      );
  }

  /** A readable value is public if the source code has it too, unless it serves as a credential there or by its name. */
  private isPublic({ name, value }: Part): boolean {
    if (looksGenerated(value)) return false;
    const isName = WORD.test(value);
    if (!isName && (isCredentialName(name) || name.includes('.'))) return false;
    const texts = this.sourcesWith(value);
    if (isName) return texts.some((text) => new RegExp(`\\b${value}\\b`).test(text));
    const isCredentialIn = (text: string): boolean =>
      hideCredentials(text).split(value).length < text.split(value).length;
    const isQuotedIn = (text: string): boolean =>
      ["'", '"', '`'].some((quote) => text.includes(quote + value + quote));
    return texts.some(isQuotedIn) && !texts.some(isCredentialIn);
  }

  private sourcesWith(value: string): readonly string[] {
    for (const folder of this.searched) if (!this.code.has(folder)) this.code.set(folder, sourcesIn(folder));
    return [...this.code.values()].flat().filter((text) => text.includes(value));
  }

  get masker(): Masker {
    return (this.cached.masker ??= new Masker(this.all()));
  }

  /** Leaves the ids that are secret only because an input has them in a credential's position. */
  get shownMasker(): Masker {
    return this.shownMaskers.getOrInsertComputed(this.masker, (masker) => {
      const left = new Set(this.located.keys().filter((value) => this.seen.isAmbiguous(value)));
      return left.size === 0 ? masker : new Masker(this.all().filter(({ value }) => !left.has(value)));
    });
  }

  /** Knows only the secrets that every command knows, whatever its runs have shown. */
  get declaredMasker(): Masker {
    return (this.cached.declared ??= new Masker(this.ofSources(new Set())));
  }

  /** Returns the current value for the name in a marker. If its source lacks it, any other may have it. */
  valueOf(name: string): string | undefined {
    const [plain = '', source = ENVIRONMENT] = name.split('@');
    const file = resolve(this.directory, unescapedPath(source));
    if (source !== ENVIRONMENT && !isLocator(plain) && !this.files.has(file)) {
      this.readSettings(file);
      if (this.settings.get(file)?.some((part) => inMarker(part.name) === plain) !== true) this.read(file);
    }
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
    if (isLocator(plain) && !values.has(plain)) return this.locate(plain, file, name);
    // A setting that a marker names is a secret, however ordinary it looks to a command that runs no program.
    const setting = this.settings.has(file) ? values.get(name) : undefined;
    if (setting !== undefined && this.used.size < this.used.add(setting).size) delete this.cached.masker;
    // A new password may have nothing to escape.
    return values.get(name) ?? values.get(plain) ?? values.get(plain.replace(/\.escaped$/, ''));
  }

  private locate(locator: string, file: string, name: string): string | undefined {
    const value = this.ofLocators.getOrInsertComputed(locator, () => this.origins.valueOf(file, locator));
    if (value !== undefined && !this.located.has(value)) {
      this.used.add(value);
      this.located.set(value, name);
      delete this.cached.masker;
    }
    return value;
  }
}
