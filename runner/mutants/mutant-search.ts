import type { ErrorDocument, MutantFinding } from '../../reports/index.ts';
import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import { CommandError } from '../host/command-error.ts';
import type { Interrupt } from '../host/interrupt.ts';
import type { ProcessResult, Host } from '../host/host.ts';
import { isSystemPath } from '../files/system-path.ts';
import { propertiesOf } from '../backend/mutant-catalogue.ts';
import type { Mutant } from '../backend/mutant-catalogue.ts';

/** The options of a search for known bugs: its seed range, and its output directory. */
export interface MutantSearch {
  readonly from: number;
  readonly to: number;
  readonly out: string;
  /** Whether the first failure of each bug is shrunk. */
  readonly shrink: boolean;
}

/** The interrupt that ends the child processes which run the campaigns. */
type Stoppable = Pick<Interrupt, 'onPress'>;

/** The fields of a campaign's JSON output that this file reads. */
interface CampaignOutcome {
  readonly hash: string;
  readonly failures: readonly {
    readonly seed: number;
    readonly events: number;
    readonly violation: { readonly property: string };
  }[];
  readonly error?: ErrorDocument['error'];
}

/** The result for one known bug, and the hash of its campaign. */
export interface MutantResult {
  readonly finding: MutantFinding;
  readonly hash: string;
}

/**
 * Runs one campaign with a known bug in a child process, checking the properties that should find it.
 *
 * @throws {CommandError} if the campaign could not run, of the kind that it has reported
 */
export async function searchForMutant(
  mutant: Mutant,
  properties: readonly string[] | null,
  search: MutantSearch,
  host: Host,
  interrupt: Stoppable,
): Promise<MutantResult> {
  const bug = ['--mutant', mutant.id, ...searchOptions(mutant, properties)];
  const outcome = await campaignOf(bug, search, host, interrupt);
  // `no-crash` is always checked, but its violation says nothing about the properties that should find the
  // bug.
  const failures = outcome.failures.filter(
    ({ violation }) => properties?.includes(violation.property) ?? true,
  );
  const runs = search.to - search.from + 1;
  const [first] = failures;
  const other = first === undefined ? outcome.failures[0] : undefined;
  const finding: MutantFinding = {
    id: mutant.id,
    scenario: mutant.scenario,
    summary: mutant.summary,
    share: failures.length / runs,
    first:
      first === undefined
        ? null
        : {
            seed: first.seed,
            events: first.events,
            property: first.violation.property,
            ...(search.shrink ? await shrunkOf(first.seed, bug, search.out, host, interrupt) : {}),
          },
    ...(other !== undefined && {
      miss: { kind: 'other-property', property: other.violation.property, seed: other.seed },
    }),
  };
  return { finding, hash: outcome.hash };
}

/** The options of the campaign that searches for a bug, without the bug. */
export function searchOptions({ scenario }: Mutant, properties: readonly string[] | null): readonly string[] {
  return [
    ...scenarioOption(scenario),
    ...(properties === null ? [] : ['--properties', properties.join(',')]),
  ];
}

/** Returns the hash of a campaign with these options over the unmodified code. */
export async function hashWithoutBug(
  options: readonly string[],
  search: MutantSearch,
  host: Host,
  interrupt: Stoppable,
): Promise<string> {
  return (await campaignOf(options, search, host, interrupt)).hash;
}

/** Shrinks the failure of a seed and returns its size, or an empty object if shrinking gave no result. */
async function shrunkOf(
  seed: number,
  bug: readonly string[],
  out: string,
  host: Host,
  interrupt: Stoppable,
): Promise<{ readonly shrunk?: { readonly faults: number; readonly nodes: number } }> {
  const argv = [...bug, '--seed', String(seed), '--json', '--out', out];
  const { stdout } = await host.launch(argv, interrupt);
  const { shrunk } = JSON.parse(stdout) as { shrunk?: { readonly faults: number; readonly nodes: number } };
  return shrunk === undefined ? {} : { shrunk: { faults: shrunk.faults, nodes: shrunk.nodes } };
}

/** A campaign of the unmodified code, which must pass with the seeds that have found bugs. */
export interface ControlCampaign {
  readonly scenario: string;
  readonly options: readonly string[];
  readonly lastSeed: number;
}

/**
 * Returns the control campaigns for the bugs that were found: one for each scenario, and one for each selection of
 * properties, because a scenario may omit the properties that have found a bug.
 */
export function controlCampaigns(
  mutants: readonly Mutant[],
  findings: ReadonlyMap<string, MutantFinding>,
): readonly ControlCampaign[] {
  const campaigns = new Map<string, ControlCampaign>();
  for (const mutant of mutants) {
    const seed = findings.get(mutant.id)?.first?.seed;
    if (seed === undefined) continue;
    for (const properties of [null, propertiesOf(mutant)]) {
      const options = searchOptions(mutant, properties);
      const key = options.join(' ');
      const lastSeed = Math.max(seed, campaigns.get(key)?.lastSeed ?? seed);
      campaigns.set(key, { scenario: mutant.scenario, options, lastSeed });
    }
  }
  return [...campaigns.values()];
}

/**
 * Returns the seeds with which the unmodified code violates a property. A bug that only these seeds find does
 * not count as found.
 */
export async function seedsFailingWithoutBug(
  options: readonly string[],
  search: Pick<MutantSearch, 'from' | 'to' | 'out'>,
  host: Host,
  interrupt: Stoppable,
): Promise<readonly number[]> {
  const { failures } = await campaignOf(options, search, host, interrupt);
  return failures.map(({ seed }) => seed);
}

/** The option that names a scenario, or a system. The default is not named, so that it gives way where a property needs another. */
export function scenarioOption(scenario: string): readonly string[] {
  if (scenario === DEFAULT_SYSTEM.catalogue.standard) return [];
  return [isSystemPath(scenario) ? '--system' : '--scenario', scenario];
}

async function campaignOf(
  what: readonly string[],
  { from, to, out }: Pick<MutantSearch, 'from' | 'to' | 'out'>,
  host: Host,
  interrupt: Stoppable,
): Promise<CampaignOutcome> {
  const range = ['--seeds', `${from}..${to}`];
  // Use one job per campaign, because the campaigns themselves run in parallel.
  const alone = ['--jobs', '1', '--json', '--no-shrink', '--out', out];
  const launched = await host.launch([...what, ...range, ...alone], interrupt);
  const document = parseOutcome(launched);
  if (document !== null && document.error === undefined) return document;
  // The campaign knows whether its error is the user's, such as a patch that no longer applies.
  const { kind = 'internal', message = launched.stderr.trim(), file, line, column } = document?.error ?? {};
  const position = [file, line, column].filter((part) => part !== undefined).join(':');
  const why = position === '' ? message : `${position}: ${message}`;
  throw new CommandError(kind, `the campaign ${what.join(' ')} failed: ${why}`);
}

function parseOutcome({ stdout }: ProcessResult): CampaignOutcome | null {
  try {
    return JSON.parse(stdout) as CampaignOutcome;
  } catch {
    return null;
  }
}
