import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { relativePath } from '../../reports/paths.ts';
import { currentDigest, INPUT_KINDS, UNREADABLE, variableOf } from './input-values.ts';
import type { ExternalInputs } from '../../platform/external-inputs.ts';
import { digestOf } from '../../platform/external-inputs.ts';
import { knownSecrets } from '../../platform/secrets/secrets.ts';

type Callable = (...values: unknown[]) => unknown;

/** The functions with which a module can read files, each with the kind of input that it reads with given options. */
const READERS: Record<string, (options: unknown) => string> = {
  readFileSync: () => INPUT_KINDS.file,
  readdirSync: (options) =>
    (options as { recursive?: unknown } | null | undefined)?.recursive === true
      ? INPUT_KINDS.tree
      : INPUT_KINDS.folder,
  existsSync: () => INPUT_KINDS.presence,
};

/** The functions with which a module can change files, each with the positions of the arguments that it changes. */
const WRITERS: Record<string, readonly number[]> = {
  writeFileSync: [0],
  appendFileSync: [0],
  copyFileSync: [1],
  cpSync: [1],
  renameSync: [0, 1],
  mkdirSync: [0],
  rmSync: [0],
  rmdirSync: [0],
  unlinkSync: [0],
};

/**
 * Records the environment variables and files that a system's code reads. With different values, the same
 * seed gives a different run. What a run has written is no input, because it depends on the seeds that a machine has run.
 */
export class InputRecorder {
  /** The proxy that the system's code sees as `process`. */
  readonly process: NodeJS.Process;
  private readonly digests = new Map<string, string | null>();
  /** The values that {@link current} has returned. */
  private readonly compared = new Map<string, string | null>();
  /** The paths that runs have changed. */
  private readonly writtenFiles = new Set<string>();
  /** The names of the inputs that were read while the system loaded. */
  private readInLoad: ReadonlySet<string> = new Set();
  /** The environment with which the runs start. Undefined while the system loads. */
  private variablesAfterLoad: NodeJS.ProcessEnv | undefined;
  private readonly directory: string;
  private readonly isOwnCode: (at: Error) => boolean;

  /**
   * `isOwnCode` tells whether a call came from the user's own code. Reads by packages are ignored, because
   * they differ between machines.
   */
  constructor(directory: string, isOwnCode: (at: Error) => boolean) {
    this.directory = directory;
    this.isOwnCode = isOwnCode;
    const env = new Proxy(process.env, {
      get: (variables, name) => {
        const value = Reflect.get(variables, name) as unknown;
        if (typeof name === 'string') this.recordVariable(name, value);
        return value;
      },
      has: (variables, name) => {
        if (typeof name === 'string') this.recordVariable(name, variables[name]);
        return name in variables;
      },
      // With the proxy as its receiver, an assignment would redefine the variable, which Node refuses.
      set: (variables, name, value) => Reflect.set(variables, name, value),
    });
    this.process = new Proxy(process, {
      get: (target, name) => (name === 'env' ? env : (Reflect.get(target, name) as unknown)),
    });
  }

  /** Marks the end of the loading, which every machine does. What is written later exists only where runs are made. */
  finishLoading(): void {
    this.variablesAfterLoad = { ...process.env };
    this.readInLoad = new Set(this.digests.keys());
  }

  get all(): ExternalInputs {
    return Object.fromEntries([...this.digests].filter((each): each is [string, string] => each[1] !== null));
  }

  /**
   * Returns the values that the named inputs have here, even if the system has not read them yet. The first value
   * counts, so that a campaign does not read a file again for each result, or end when someone edits it.
   */
  current(names: readonly string[]): ExternalInputs {
    for (const name of names)
      if (!this.compared.has(name))
        this.compared.set(name, this.digests.get(name) ?? currentDigest(name, this.directory));
    const digests = names.map((name) => [name, this.compared.get(name)]);
    return Object.fromEntries(digests.filter((each): each is [string, string] => each[1] !== null));
  }

  /** Returns the recording proxy for `process` or `fs`, and any other module unchanged. */
  moduleFor(name: string, module: unknown): unknown {
    const plain = name.replace(/^node:/, '');
    if (plain === 'process') return this.process;
    return plain === 'fs' ? this.files(module as object) : module;
  }

  private files(module: object): unknown {
    const functions = new Map(
      Object.entries(READERS).map(([name, kindOf]) => {
        const read = Reflect.get(module, name) as Callable;
        const recorded: Callable = (path, ...options) => {
          let content: unknown = UNREADABLE;
          try {
            content = read(path, ...options);
            return content;
          } finally {
            const shown = this.nameOf(path);
            const kind = kindOf(options[0]);
            if (shown !== null) this.record(kind + shown, content, () => this.isWritten(kind, shown));
          }
        };
        return [name, recorded];
      }),
    );
    for (const [name, positions] of Object.entries(WRITERS))
      functions.set(name, (...values) => {
        const result = (Reflect.get(module, name) as Callable)(...values);
        for (const position of positions) this.recordWrite(values[position]);
        return result;
      });
    functions.set('openSync', (path, flags, ...rest) => {
      const descriptor = (Reflect.get(module, 'openSync') as Callable)(path, flags, ...rest);
      if (typeof flags === 'string' && /[wa]/.test(flags)) this.recordWrite(path);
      return descriptor;
    });
    return new Proxy(module, {
      get: (target, name) => functions.get(String(name)) ?? (Reflect.get(target, name) as unknown),
    });
  }

  /**
   * Returns a path relative to the current directory, so that it is the same on every machine. Returns null
   * if the argument is not a path.
   */
  private nameOf(path: unknown): string | null {
    if (typeof path !== 'string' && !(path instanceof URL) && !Buffer.isBuffer(path)) return null;
    const file = path instanceof URL ? fileURLToPath(path) : path.toString();
    return relativePath(this.directory, resolve(file));
  }

  private recordWrite(path: unknown): void {
    const shown = this.nameOf(path);
    if (shown === null || this.variablesAfterLoad === undefined || this.writtenFiles.has(shown)) return;
    this.writtenFiles.add(shown);
    // A run that looks for its own file first finds it only if an earlier run has left it.
    const presence = INPUT_KINDS.presence + shown;
    if (!this.readInLoad.has(presence)) this.digests.set(presence, null);
  }

  /** Whether runs have changed a path, or for a listing, anything below it. */
  private isWritten(kind: string, path: string): boolean {
    if (this.writtenFiles.has(path)) return true;
    const isListing = kind === INPUT_KINDS.folder || kind === INPUT_KINDS.tree;
    return isListing && [...this.writtenFiles].some((each) => path === '' || each.startsWith(`${path}/`));
  }

  private recordVariable(name: string, value: unknown): void {
    const before = this.variablesAfterLoad;
    const isWritten = (): boolean => before !== undefined && variableOf(name, before) !== variableOf(name);
    this.record(INPUT_KINDS.variable + name, value, isWritten);
  }

  private record(name: string, value: unknown, isWritten: () => boolean): void {
    if (this.digests.has(name)) return;
    const isInput = !isWritten() && this.isOwnCode(new Error(name));
    // The system may just have loaded a secret.
    if (isInput) knownSecrets().readEnvironment();
    if (isInput && name.startsWith(INPUT_KINDS.file))
      knownSecrets().addOpened(resolve(this.directory, name.slice(INPUT_KINDS.file.length)));
    // The digest must not depend on the options of the read, such as an encoding, or `current` could not repeat it.
    this.digests.set(name, isInput ? (currentDigest(name, this.directory) ?? digestOf(value)) : null);
  }
}
