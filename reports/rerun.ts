import { shellQuote, withVariables } from './shell.ts';
import { seedsToConfirm } from './campaign/confirming-seeds.ts';
import { COMMAND } from './command-name.ts';
import { decisionCommand, replayCommand, seedArguments } from './seed.ts';
import type { Seed } from './seed.ts';

/**
 * Describes how to rerun a gate whose system exists only inside its test, so that the `lockstep` command
 * cannot run it.
 */
export interface GateCommand {
  /** The command that runs this test alone. */
  readonly test: string;
  /** Set if no seed selects one of its runs, so that only the whole test can be repeated. */
  readonly isWhole?: true;
}

/**
 * The information that, together with a seed, repeats a run: either command-line options or a test command.
 */
export type Rerun = readonly string[] | GateCommand;

/** Returns the command that repeats the run of a seed. */
export function runCommand(seed: Seed, rerun: Rerun): string {
  if ('test' in rerun) return gateCommand(seed, 1, rerun);
  return [COMMAND, seedArguments(seed), ...rerun.map(shellQuote)].join(' ');
}

/** Returns the command that runs a scenario file with the seed stored in it. */
export function scenarioCommand(rerun: readonly string[]): string {
  return [COMMAND, ...rerun.map(shellQuote)].join(' ');
}

/** Returns the command that explains why clients waited in the run of a seed. */
export function explainCommand(seed: Seed, rerun: readonly string[]): string {
  return [COMMAND, 'explain', seedArguments(seed), ...rerun.map(shellQuote)].join(' ');
}

/**
 * Returns the command that writes the HTML report of a seed's run, or null for a test, which cannot write
 * one.
 */
export function pageCommand(seed: Seed, rerun: Rerun): string | null {
  return 'test' in rerun ? null : `${runCommand(seed, rerun)} --report`;
}

/** The command of a campaign over these seeds. */
export function campaignCommand(from: number, to: number, rerun: Rerun): string {
  if ('test' in rerun) return gateCommand(from, to - from + 1, rerun);
  return [COMMAND, `--seeds ${from}..${to}`, ...rerun.map(shellQuote)].join(' ');
}

/**
 * Returns the command that confirms the fix of a bug that failed `failures` of `runs` runs. `next` is the
 * first seed after those runs.
 */
export function confirmingCommand(failures: number, runs: number, next: number, rerun: Rerun): string {
  // `--until-sure` assumes that the runs began at seed 1. Otherwise it could repeat seeds that have already run.
  if ('test' in rerun || next !== runs + 1)
    return campaignCommand(next, next + seedsToConfirm(failures, runs) - 1, rerun);
  return [COMMAND, `--until-sure ${failures}/${runs}`, ...rerun.map(shellQuote)].join(' ');
}

/** Returns the command that replays a trace. */
export function replayRunCommand(trace: string, rerun: Rerun): string {
  if ('test' in rerun) return withVariables({ LOCKSTEP_REPLAY: trace }, rerun.test);
  return replayCommand(trace, mutantOf(rerun));
}

/**
 * Returns the `why` command, which finds the event that made a failure likely, or null for a test, which
 * cannot run it.
 */
export function decisionRunCommand(trace: string, rerun: Rerun): string | null {
  return 'test' in rerun ? null : decisionCommand(trace, mutantOf(rerun));
}

function mutantOf(rerun: readonly string[]): string | undefined {
  return rerun.includes('--mutant') ? rerun[rerun.indexOf('--mutant') + 1] : undefined;
}

function gateCommand(seed: Seed, runs: number, { test, isWhole }: GateCommand): string {
  if (isWhole === true) return test;
  return withVariables({ LOCKSTEP_GATE_SEED: String(seed), LOCKSTEP_GATE_RUNS: String(runs) }, test);
}
