import { realpathSync } from 'node:fs';
import { relativePath } from '../../../../reports/paths.ts';
import type { ReportedChanges } from '../../check-report.ts';

/** Matches the files that Node can run. */
const SOURCE_FILE = /\.[cm]?[jt]sx?$/;

/**
 * Records which routes have run a changed file, so that they get the budget first. It rules no route out, because a
 * change can reach a route without running in its tests: through the schema, the start of the service, or an error path.
 */
export class Changes {
  /** Whether a request can run any of the changed files. */
  readonly hasSourceFiles: boolean;
  private readonly directory: string;
  private readonly files: ReadonlySet<string>;
  private readonly routes = new Set<string>();

  /** The paths in `files` are relative to `directory`. */
  constructor(files: readonly string[], directory: string) {
    this.directory = realpathSync(directory);
    this.files = new Set(files);
    this.hasSourceFiles = files.some((file) => SOURCE_FILE.test(file));
  }

  /** Records the absolute paths of the source files that a request of a route has run. */
  observe(route: string, paths: readonly string[]): void {
    if (paths.some((path) => this.files.has(relativePath(this.directory, path)))) this.routes.add(route);
  }

  runsChange(route: string): boolean {
    return this.routes.has(route);
  }

  /** `routes` are all routes of the check. */
  report(routes: readonly string[]): ReportedChanges {
    const files = [...this.files];
    return {
      triedFirst: routes.filter((route) => this.runsChange(route)),
      routes,
      unattributed: files,
      reasons: files.map((file) => `${file} has changed`),
    };
  }
}
