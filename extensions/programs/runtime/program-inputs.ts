import { isEnvFile, parseEnvFile } from '../../../platform/secrets/env-files.ts';
import type { ProjectFile, ProjectView } from './modules/project-files.ts';
import type { MachineInput, RecordedInputs } from '../../../platform/programs/recorded-inputs.ts';
import type { Invocation } from './simulated-process.ts';

/** The max number of missing files that are recorded. A program can look for other names in each run. */
const MAX_MISSING = 100;

/** The paths that belong to no project, or to its packages. */
const NOT_OF_PROJECT = /^\/(?:tmp|\.outside)\/|\/node_modules(?:\/|$)/;

/**
 * Shows a program its project's files, and records which files and variables it reads in all its runs. An env file
 * counts only through the variables that the program reads, because those of two machines are seldom equal.
 */
export class ProgramInputs implements ProjectView, RecordedInputs {
  private readonly files: ProjectView;
  private readonly env: Invocation['env'];
  private readonly envFiles: readonly string[];
  private readonly opened = new Set<string>();
  private readonly missing = new Set<string>();
  /** The variables that have been read, each with whether it may have come from an env file. */
  private readonly variables = new Map<string, boolean>();
  private readonly parsed = new Map<string, Readonly<Record<string, string>>>();

  /** `env` is the program's option, and `envFiles` are absolute paths on its machine. */
  constructor(files: ProjectView, env: Invocation['env'], envFiles: readonly string[]) {
    this.files = files;
    this.env = env;
    this.envFiles = envFiles;
  }

  at(path: string): ProjectFile | null {
    const found = this.files.at(path);
    if (found === null && this.missing.size < MAX_MISSING && !NOT_OF_PROJECT.test(path))
      this.missing.add(path);
    return found;
  }

  namesIn(path: string): readonly string[] {
    return this.files.namesIn(path);
  }

  recordOpen(path: string): void {
    if (NOT_OF_PROJECT.test(path) || this.opened.has(path)) return;
    this.opened.add(path);
    this.files.recordOpen?.(path);
  }

  recordVariable(name: string, value: unknown): void {
    if (this.variables.get(name) !== true)
      this.variables.set(name, value === undefined || value !== this.env[name]);
  }

  get all(): readonly MachineInput[] {
    const paths = [...new Set([...this.opened, ...this.missing])];
    const envFiles = paths.filter((path) => isEnvFile(path) || this.envFiles.includes(path));
    return [
      ...paths.filter((path) => !envFiles.includes(path)).map((path) => ({ kind: 'file', path }) as const),
      ...[...this.variables].flatMap(([variable, mayBeOfFile]) => [
        { kind: 'option', variable } as const,
        ...(mayBeOfFile ? envFiles : []).map((path) => ({ kind: 'env-file', path, variable }) as const),
      ]),
    ];
  }

  valueOf(input: MachineInput): Buffer | string | undefined {
    if (input.kind === 'option') return this.env[input.variable];
    const content = this.files.at(input.path);
    if (!(content instanceof Buffer)) return undefined;
    if (input.kind === 'file') return content;
    const variables = this.parsed.get(input.path) ?? parseEnvFile(content);
    this.parsed.set(input.path, variables);
    return variables[input.variable];
  }
}
