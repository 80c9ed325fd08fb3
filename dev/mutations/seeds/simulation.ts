import { execFile } from 'node:child_process';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import type { Probes } from './probe.ts';

/** The result of one seed. */
export interface SeedRun extends Probes {
  readonly seed: number;
  readonly hash: string;
  /** The id of the violated property. */
  readonly violated: string | null;
}

/** The seeds that have ended, in order, and why the next one did not. */
export interface SeedRuns {
  readonly runs: readonly SeedRun[];
  readonly error: { readonly kind: 'crash' | 'timeout'; readonly message: string } | null;
}

/** A seed takes less than a second on an idle machine, so only an endless loop exceeds this. */
const TIMEOUT_MILLISECONDS = { start: 60_000, perSeed: 10_000 };

const NODE_FLAGS = ['--max-semi-space-size=32', '--max-old-space-size=1024'];

/** Runs seeds of one scenario in child processes, each with its own version of the sources. */
export class Simulation {
  private bundles = 0;
  private readonly folder: string;
  private readonly scenario: string;
  private readonly signal: AbortSignal;

  /** `folder` takes the bundles, and `signal` ends the child processes. */
  constructor(folder: string, scenario: string, signal: AbortSignal) {
    this.folder = folder;
    this.scenario = scenario;
    this.signal = signal;
  }

  /** Runs the seeds until one fails. `sources` replace the files with these paths from the working directory. */
  async run(sources: ReadonlyMap<string, string>, seeds: readonly number[]): Promise<SeedRuns> {
    const script = await this.bundle(sources);
    const timeout = TIMEOUT_MILLISECONDS.start + TIMEOUT_MILLISECONDS.perSeed * seeds.length;
    const args = [...NODE_FLAGS, script, this.scenario, ...seeds.map(String)];
    return new Promise((resolve) => {
      execFile(process.execPath, args, { timeout, signal: this.signal }, (error, stdout, message) => {
        const lines = stdout.split('\n').slice(0, -1);
        resolve({
          runs: lines.map((line) => JSON.parse(line) as SeedRun),
          error: error === null ? null : { kind: error.killed === true ? 'timeout' : 'crash', message },
        });
      });
    });
  }

  private async bundle(sources: ReadonlyMap<string, string>): Promise<string> {
    const outfile = join(this.folder, `${(this.bundles += 1)}.cjs`);
    await build({
      entryPoints: [fileURLToPath(new URL('run-seeds.ts', import.meta.url))],
      outfile,
      bundle: true,
      platform: 'node',
      logLevel: 'error',
      plugins: [
        {
          name: 'mutated sources',
          setup(bundler) {
            bundler.onLoad({ filter: /[\\/]core[\\/]/ }, ({ path }) => {
              const contents = sources.get(relative('.', path));
              return contents === undefined ? undefined : { contents, loader: 'ts' };
            });
          },
        },
      ],
    });
    return outfile;
  }
}
