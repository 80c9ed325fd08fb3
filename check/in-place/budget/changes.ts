import { realpathSync } from 'node:fs';
import { relativePath } from '../../../reports/paths.ts';
import type { RunFile } from '../../agent/messages/messages.ts';
import { shortName } from '../../causes/source-functions.ts';
import type { Caller } from './callers.ts';
import { INLINE_HANDLER } from './changed-files.ts';
import type { ChangedFiles, FileChange } from './changed-files.ts';
import { SOURCE_FILE, TEST, isOfService } from './file-roles.ts';

const REASONS: Readonly<Record<Exclude<FileChange['kind'], 'functions'>, string>> = {
  deleted: 'was deleted',
  'outside functions': 'has changed outside of uniquely named functions',
  'no source': 'has changed',
};

/** The functions that have run, by the path of their file. */
type Run = Map<string, ReadonlySet<string>>;

const hasRun = (run: Run, file: string, name: string): boolean =>
  name === INLINE_HANDLER ? run.has(file) : run.get(file)?.has(name) === true;

/** A route's name also has the paths at which its router is mounted, and may have other names for its parameters. */
function mayServe(registration: string, route: string): boolean {
  const [method = '', path = ''] = registration.split(' ');
  const segments = route.toLowerCase().split('/');
  return (
    (method === 'all' || route.startsWith(method.toUpperCase())) &&
    path.split('/').every((segment) => !/^[\w-]+$/.test(segment) || segments.includes(segment.toLowerCase()))
  );
}

/**
 * Tells which routes count as changed. A change is attributed to some routes only if it is inside functions that their
 * requests run, and that do not run at the start. Any other change of the service counts for all routes. A route that
 * runs a caller of such a function counts too, because an experiment may make it take another branch.
 */
export class Changes {
  /** For each file that has made all routes count as changed, a sentence that says why. */
  readonly unattributed = new Map<string, string>();
  /** Whether all routes count for a reason that only the end of the tests has shown. */
  hasWidenedLate = false;
  private readonly directory: string;
  private readonly files: ChangedFiles;
  private readonly callers: readonly Caller[];
  /** What the requests of each observed route have run. */
  private readonly routes = new Map<string, Run>();

  constructor(files: ChangedFiles, directory: string) {
    this.directory = realpathSync(directory);
    this.files = files;
    this.callers = [...files.values()].flatMap((change) =>
      change.kind === 'functions' ? change.callers : [],
    );
    for (const [file, { kind }] of files)
      if (kind !== 'functions' && isOfService(file)) this.widen(file, `${file} ${REASONS[kind]}`);
  }

  /** Whether it matters which functions the requests run. */
  get needsObservation(): boolean {
    return this.unattributed.size === 0 || [...this.files.keys()].some((file) => SOURCE_FILE.test(file));
  }

  /** Records the source files that a request of a route has run. */
  observe(route: string, files: readonly RunFile[]): void {
    this.routes.set(route, this.withFiles(this.routes.get(route) ?? new Map(), files));
  }

  /** Records what a process has run before its first request. Such a function may have set up any route. */
  observeStart(files: readonly RunFile[]): void {
    const run = this.withFiles(new Map(), files);
    for (const [file, name] of this.changedFunctions)
      if (name !== INLINE_HANDLER && hasRun(run, file, name))
        this.widen(file, `${name} in ${file} runs before the first request`);
  }

  /** Notes that the tests have run. If a changed test has crashed, the requests that would show a change may be missing. */
  conclude(haveTestsPassed: boolean): void {
    const wasNarrow = this.unattributed.size === 0;
    const runs = [...this.routes.values()];
    for (const [file, name] of this.changedFunctions)
      if (!runs.some((run) => hasRun(run, file, name)))
        this.widen(file, `no request runs ${name === INLINE_HANDLER ? file : `${name} in ${file}`}`);
    for (const file of this.files.keys())
      if (TEST.test(file) && !haveTestsPassed)
        this.widen(file, `${file} has changed, and the tests have not passed`);
    this.hasWidenedLate ||= wasNarrow && this.unattributed.size > 0;
  }

  /** A route counts as changed unless it is known not to be. */
  affects(route: string): boolean {
    return this.unattributed.size > 0 || !this.routes.has(route) || this.runsChange(route);
  }

  /** Whether a route has been seen to run a changed function, a caller of one, or a file that has other changes. */
  runsChange(route: string): boolean {
    const run = this.routes.get(route) ?? new Map<string, never>();
    const isChanged = (file: string): boolean => {
      const change = this.files.get(file);
      return change?.kind === 'functions'
        ? change.names.some((name) => hasRun(run, file, name))
        : change !== undefined;
    };
    const isRun = ({ file, name, registration }: Caller): boolean =>
      hasRun(run, file, name ?? INLINE_HANDLER) &&
      (registration === undefined || mayServe(registration, route));
    return [...run.keys()].some(isChanged) || this.callers.some(isRun);
  }

  private get changedFunctions(): readonly (readonly [file: string, name: string])[] {
    return [...this.files].flatMap(([file, change]) =>
      change.kind === 'functions' && isOfService(file)
        ? change.names.map((name) => [file, name] as const)
        : [],
    );
  }

  private widen(file: string, reason: string): void {
    if (!this.unattributed.has(file)) this.unattributed.set(file, reason);
  }

  private withFiles(run: Run, files: readonly RunFile[]): Run {
    for (const { path, functions } of files) {
      const file = relativePath(this.directory, path);
      run.set(file, new Set([...(run.get(file) ?? []), ...functions.map(shortName)]));
    }
    return run;
  }
}
