import { Command, CommanderError, InvalidArgumentError, Option } from 'commander';
import { MEASURED_BUGS } from './known-bugs.ts';
import type { MeasuredScenario } from './known-bugs.ts';

/** The benchmark's command-line options. */
export interface BenchOptions {
  /** Whether to print only one JSON document on stdout. */
  readonly json: boolean;
  /** Whether to measure only the speed of linearizability checks. */
  readonly history: boolean;
  /** Whether to measure only the speed of simulated ordinary programs. */
  readonly programs: boolean;
  /**
   * Whether to measure only the cost of requests, start-up, threads and worker fleets relative to their
   * baselines.
   */
  readonly ratios: boolean;
  /** Whether to measure only how fast HTML reports open and scroll. */
  readonly pages: boolean;
  /** Whether to measure only how long clients are without service when a real leader fails. */
  readonly failovers: boolean;
  /** Whether to measure only the write throughput and latency of real members on this machine. */
  readonly live: boolean;
  /** Whether to measure only the transfer of a large state to a new member. */
  readonly largeState: boolean;
  /** Whether to measure only how real clusters recover from a burst and from a slow disk. */
  readonly overload: boolean;
  /** Whether to measure only the speed of Raft beside that of etcd-io/raft. */
  readonly peers: boolean;
  /** Whether to measure only the cost of a simulated etcd cluster beside that of a real one. */
  readonly etcd: boolean;
  /** Whether to measure only how quickly known bugs are found. */
  readonly bugs: boolean;
  /** The scenario that searches for the known bugs. */
  readonly scenario: MeasuredScenario;
  /** The one known bug to measure, which is bundled into this process, or null to measure all. */
  readonly mutant: string | null;
  /** Whether to run fewer and shorter rounds, which gives only a rough estimate. */
  readonly quick: boolean;
  /** The number of rounds, at least 1. Each round takes every measurement once. */
  readonly rounds: number;
}

/** The result of parsing the arguments: options, a help text, or an error message. */
type ParsedOptions =
  | { readonly kind: 'options'; readonly options: BenchOptions }
  | { readonly kind: 'help'; readonly text: string }
  | { readonly kind: 'bad'; readonly message: string };

const FULL_ROUNDS = 20;
const QUICK_ROUNDS = 4;
const MAX_ROUNDS = 1000;

/** The default number of searches for each bug. Each search is slow and starts at a different seed. */
const FULL_SEARCHES = 10;
const QUICK_SEARCHES = 2;

/** The default number of failovers. Each takes several seconds. */
const FULL_FAILOVERS = 50;
const QUICK_FAILOVERS = 10;

/**
 * The default number of rounds for benchmarks that start real processes, where a round takes many seconds.
 */
const FULL_PROCESS_ROUNDS = 5;

/** Parses the arguments that follow the command's name. */
export function parseOptions(args: readonly string[]): ParsedOptions {
  let text = '';
  const command = new Command('npm run bench --')
    .description('Measures Lockstep beside the null protocol and prints a table of what its budget asks for.')
    .option('--json', 'print one JSON document and nothing else (with npm run -s)')
    .option('--history', 'how fast histories are checked for linearizability, and nothing else')
    .option('--programs', 'how fast ordinary programs run, and nothing else')
    .option('--ratios', 'what requests, starts, jobs and fleets cost beside their floors, and nothing else')
    .option('--pages', 'how fast the pages of runs open and move in Chromium, and nothing else')
    .option('--failovers', 'how long clients are without service when real leaders fail, and nothing else')
    .option('--live', 'how fast empty and filled stores acknowledge writes, beside etcd, and nothing else')
    .option('--large-state', 'how a state of 1 GB reaches a new member (needs Linux), and nothing else')
    .option('--overload', 'how soon real clusters recover from a burst or a slow disk, and nothing else')
    .option('--peers', 'how fast Raft runs beside etcd-io/raft (needs Go), and nothing else')
    .option('--etcd', 'what a simulated etcd costs beside a real one (needs Go and Linux), and nothing else')
    .option('--bugs', 'how soon a campaign finds known bugs, and nothing else')
    .addOption(
      new Option('--scenario <name>', 'with --bugs: the scenario of the campaign (default: swarm)').choices(
        Object.keys(MEASURED_BUGS),
      ),
    )
    .option('--mutant <id>', 'with --bugs: only this one')
    .option('--quick', `a fast look: ${String(QUICK_ROUNDS)} short rounds`)
    .option('--rounds <n>', `measure everything n times (default: ${String(FULL_ROUNDS)})`, rounds)
    .helpOption('-h, --help', 'print this and stop')
    .allowExcessArguments(false)
    .exitOverride()
    .configureOutput({
      writeOut: (part) => (text += part),
      writeErr: (part) => (text += part),
    });
  try {
    const given = command
      .parse(args, { from: 'user' })
      .opts<Partial<Omit<BenchOptions, 'mutant'>> & { readonly mutant?: string }>();
    if (given.mutant !== undefined && given.bugs !== true)
      return { kind: 'bad', message: "error: option '--mutant <id>' goes with --bugs" };
    if (given.scenario !== undefined && given.bugs !== true)
      return { kind: 'bad', message: "error: option '--scenario <name>' goes with --bugs" };
    if (given.largeState === true && process.platform !== 'linux')
      return {
        kind: 'bad',
        message: "error: option '--large-state' needs Linux: it reads memory from /proc",
      };
    return {
      kind: 'options',
      options: {
        json: given.json ?? false,
        history: given.history ?? false,
        programs: given.programs ?? false,
        ratios: given.ratios ?? false,
        pages: given.pages ?? false,
        failovers: given.failovers ?? false,
        live: given.live ?? false,
        largeState: given.largeState ?? false,
        overload: given.overload ?? false,
        peers: given.peers ?? false,
        etcd: given.etcd ?? false,
        bugs: given.bugs ?? false,
        scenario: given.scenario ?? 'swarm',
        mutant: given.mutant ?? null,
        quick: given.quick ?? false,
        rounds: given.rounds ?? roundsOf(given),
      },
    };
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    return error.exitCode === 0 ? { kind: 'help', text } : { kind: 'bad', message: text.trimEnd() };
  }
}

function roundsOf({ quick, bugs, failovers, live, ratios, etcd }: Partial<BenchOptions>): number {
  if (failovers) return quick ? QUICK_FAILOVERS : FULL_FAILOVERS;
  if (live || ratios || etcd) return quick ? 1 : FULL_PROCESS_ROUNDS;
  if (bugs) return quick ? QUICK_SEARCHES : FULL_SEARCHES;
  return quick ? QUICK_ROUNDS : FULL_ROUNDS;
}

function rounds(text: string): number {
  const count = Number(text);
  if (!/^[1-9][0-9]*$/.test(text) || count > MAX_ROUNDS) {
    throw new InvalidArgumentError(`Expected a number from 1 to ${String(MAX_ROUNDS)}.`);
  }
  return count;
}
