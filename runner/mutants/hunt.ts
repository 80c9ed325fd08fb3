import type { MutantFinding } from '../../reports/index.ts';
import { CommandError } from '../host/command-error.ts';
import type { Interrupt } from '../host/interrupt.ts';
import type { Launched, Host } from '../host/host.ts';
import { isSystemPath } from '../files/system-path.ts';
import type { Mutant } from '../backend/mutant-catalogue.ts';

/** Over which seeds bugs are hunted, and where what is written meanwhile goes. */
export interface Hunt {
  readonly from: number;
  readonly to: number;
  readonly out: string;
  /** Whether the first failure is made small. */
  readonly shrink: boolean;
}

/** What ends the processes that make the campaigns. */
type Stoppable = Pick<Interrupt, 'onPress'>;

/** What is read of the document of a campaign. */
interface CampaignOutcome {
  readonly hash: string;
  readonly failures: readonly {
    readonly seed: number;
    readonly events: number;
    readonly violation: { readonly property: string };
  }[];
  readonly error?: { readonly message: string };
}

/** How a known bug fared, and the hash of its campaign. */
export interface Hunted {
  readonly finding: MutantFinding;
  readonly hash: string;
}

/**
 * One campaign over code with the bug in it, in a process of its own, with the properties that it is meant to break.
 *
 * @throws {CommandError} of kind `internal` if the campaign could not be made
 */
export async function hunted(
  mutant: Mutant,
  properties: readonly string[] | null,
  hunt: Hunt,
  host: Host,
  interrupt: Stoppable,
): Promise<Hunted> {
  const bug = ['--mutant', mutant.id, ...searchOptions(mutant, properties)];
  const outcome = await campaignOf(bug, hunt, host, interrupt);
  // What is always checked, that no process crashes, says nothing of the properties that were meant to find it.
  const failures = outcome.failures.filter(
    ({ violation }) => properties?.includes(violation.property) ?? true,
  );
  const runs = hunt.to - hunt.from + 1;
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
            ...(hunt.shrink ? await shrunkOf(first.seed, bug, hunt.out, host, interrupt) : {}),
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

/** The hash of a campaign with these options over the code as it is. */
export async function hashWithoutBug(
  options: readonly string[],
  hunt: Hunt,
  host: Host,
  interrupt: Stoppable,
): Promise<string> {
  return (await campaignOf(options, hunt, host, interrupt)).hash;
}

/** What the failure of a seed is shrunk to; nothing if that leads nowhere. */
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

/**
 * The seeds among those given with which the code as it is violates something: a bug that is found by these alone is not
 * found at all.
 */
export async function violatedAnyway(
  scenario: string,
  hunt: Pick<Hunt, 'from' | 'to' | 'out'>,
  host: Host,
  interrupt: Stoppable,
): Promise<readonly number[]> {
  const { failures } = await campaignOf(scenarioOption(scenario), hunt, host, interrupt);
  return failures.map(({ seed }) => seed);
}

/** The option that names a scenario, or a system. */
export function scenarioOption(scenario: string): readonly string[] {
  return [isSystemPath(scenario) ? '--system' : '--scenario', scenario];
}

async function campaignOf(
  what: readonly string[],
  { from, to, out }: Pick<Hunt, 'from' | 'to' | 'out'>,
  host: Host,
  interrupt: Stoppable,
): Promise<CampaignOutcome> {
  const range = ['--seeds', `${from}..${to}`];
  // There are as many campaigns at a time as there are processors for them.
  const alone = ['--jobs', '1', '--json', '--no-shrink', '--out', out];
  const launched = await host.launch([...what, ...range, ...alone], interrupt);
  const document = read(launched);
  if (document !== null && document.error === undefined) return document;
  const why = document?.error?.message ?? launched.stderr.trim();
  throw new CommandError('internal', `the campaign ${what.join(' ')} failed: ${why}`);
}

function read({ stdout }: Launched): CampaignOutcome | null {
  try {
    return JSON.parse(stdout) as CampaignOutcome;
  } catch {
    return null;
  }
}
