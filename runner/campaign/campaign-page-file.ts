import { dirname, join, relative, resolve, sep } from 'node:path';
import { campaignPage, runDirectory } from '../../reports/index.ts';
import type { CampaignSummary, Rerun, SlowSeed } from '../../reports/index.ts';
import type { Host } from '../host/host.ts';
import { ProtectedFiles } from '../files/inputs.ts';
import { writeFileWhole } from '../files/output-file.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import type { CompletedRun } from './workers/worker-pool.ts';

/** How many of the slowest seeds are shown. */
const SLOWEST = 10;

/** The longest runs of a campaign so far. */
export class SlowestSeeds {
  private seeds: readonly SlowSeed[] = [];

  add({ seed, realMs, result }: Pick<CompletedRun, 'seed' | 'realMs' | 'result'>): void {
    const last = this.seeds.length < SLOWEST ? -1 : (this.seeds.at(-1)?.realMs ?? -1);
    if (realMs <= last) return;
    const run = { seed, realMs, events: result.events };
    this.seeds = [...this.seeds, run].sort((a, b) => b.realMs - a.realMs).slice(0, SLOWEST);
  }

  /** The longest first. */
  list(): readonly SlowSeed[] {
    return this.seeds;
  }
}

/** Where the page of a campaign goes. */
interface PagePlace {
  readonly out: string;
  readonly inputs: readonly string[];
  readonly name?: string;
}

/**
 * Writes the page of a campaign below its output directory. Returns its path from the current directory. `slowest`: the longest
 * runs first; `inputs`: files that must not be replaced; `name`: what the file is called after, instead of the scenario.
 */
export function writeCampaignPage(
  summary: CampaignSummary,
  { properties }: Pick<OpenScenario, 'properties'>,
  slowest: readonly SlowSeed[],
  rerun: Rerun,
  { out, inputs, name: called }: PagePlace,
  { directory }: Host,
): string {
  const { scenario, seeds } = summary;
  const name = `${runDirectory(called?.replace(/[^\p{L}\p{N}]+/gu, '-') ?? scenario, `${seeds.from}..${seeds.from + Math.max(0, seeds.done - 1)}`)}.html`;
  const path = new ProtectedFiles(inputs, directory).spared(resolve(directory, out, name));
  // A run's folder may have signs in its name that mean something else in an address.
  const linkTo = (file: string): string =>
    relative(dirname(path), resolve(directory, file)).split(sep).map(encodeURIComponent).join('/');
  writeFileWhole(
    path,
    campaignPage(summary, { properties, slowest: slowest.slice(0, SLOWEST), rerun, linkTo }),
  );
  return join(out, relative(resolve(directory, out), path));
}
