import { dirname, resolve } from 'node:path';
import { joinPath, relativePath } from '../../reports/paths.ts';
import { campaignPage, runDirectory, withBuild } from '../../reports/index.ts';
import type { CampaignSummary, Rerun, SlowSeed } from '../../reports/index.ts';
import { buildName } from '../host/build-name.ts';
import type { Host } from '../host/host.ts';
import { ProtectedFiles } from '../files/protected-files.ts';
import { writeFileWhole } from '../files/output-file.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import type { CompletedRun } from './workers/worker-pool.ts';

/** How many of the slowest seeds are shown. */
const SLOWEST = 10;

/** Keeps the slowest runs of a campaign so far. */
export class SlowestSeeds {
  private seeds: readonly SlowSeed[] = [];

  add({ seed, realMs, result }: Pick<CompletedRun, 'seed' | 'realMs' | 'result'>): void {
    const last = this.seeds.length < SLOWEST ? -1 : (this.seeds.at(-1)?.realMs ?? -1);
    if (realMs <= last) return;
    const run = { seed, realMs, events: result.events };
    this.seeds = [...this.seeds, run].sort((a, b) => b.realMs - a.realMs).slice(0, SLOWEST);
  }

  /** Returns the slowest runs, the slowest first. */
  list(): readonly SlowSeed[] {
    return this.seeds;
  }
}

/**
 * The output directory and name of a campaign's HTML report, and the input files that it must not replace.
 */
interface PageLocation {
  readonly out: string;
  readonly inputs: readonly string[];
  readonly name?: string;
}

/**
 * Writes the HTML report of a campaign into the output directory, and returns its path relative to the
 * current directory. `slowest` is sorted with the slowest run first. If `name` is given, the file is named
 * after it instead of the scenario.
 */
export function writeCampaignPage(
  summary: CampaignSummary,
  { properties }: Pick<OpenScenario, 'properties'>,
  slowest: readonly SlowSeed[],
  rerun: Rerun,
  { out, inputs, name: baseName }: PageLocation,
  host: Host,
): string {
  const { directory } = host;
  const { scenario, seeds } = summary;
  const name = `${runDirectory(baseName?.replace(/[^\p{L}\p{N}]+/gu, '-') ?? scenario, `${seeds.from}..${seeds.from + Math.max(0, seeds.done - 1)}`)}.html`;
  const path = new ProtectedFiles(inputs, directory).unprotectedPath(resolve(directory, out, name));
  // A run's folder name may contain characters that are special in a URL.
  const linkTo = (file: string): string =>
    relativePath(dirname(path), resolve(directory, file)).split('/').map(encodeURIComponent).join('/');
  const page = campaignPage(summary, { properties, slowest: slowest.slice(0, SLOWEST), rerun, linkTo });
  writeFileWhole(path, withBuild(page, buildName(host)));
  return joinPath(out, relativePath(resolve(directory, out), path));
}
