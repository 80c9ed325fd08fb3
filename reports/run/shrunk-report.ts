import type { Violation } from '../../sim/index.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import type { NearestPass } from '../failure/nearest-pass.ts';
import type { Seed } from '../seed.ts';

/** The smallest run that was found to fail as another one did. */
export interface ShrunkReport {
  /** The seed with which {@link ShrunkReport.scenario} gives it. */
  readonly seed: Seed;
  readonly violation: Violation;
  readonly before: RunSize;
  readonly after: RunSize;
  /** Runs that were made to find it, and the real time that took. */
  readonly attempts: number;
  readonly realMs: number;
  /** Whether it is known that nothing more can be spared, or time was up, or Ctrl-C was pressed. */
  readonly ending: 'nothing-left' | 'out-of-time' | 'interrupted';
  /** What its scenario's file says. */
  readonly text: string;
  /** The way from its fault to its violation. */
  readonly chain: readonly ChainStep[];
  /** Where a run that passes departs from it. Absent: none is known. */
  readonly nearestPass?: NearestPass;
  /** Absent: time was up before it was measured. */
  readonly robustness?: Robustness;
  /** The command that makes it. */
  readonly rerun: string;
  /** The command that replays its trace, where that is not the simulator's own. */
  readonly replay?: string;
  /** Paths of its scenario's file, its trace and its report. */
  readonly scenario: string;
  readonly trace: string;
  readonly report: string;
  /** The page that shows it, beside the run that it was made from. */
  readonly page?: string;
  /** The regression test that `--keep` has written. */
  readonly kept?: KeptTest;
}

/** A regression test that was written from a shrunk scenario. Paths start from the current directory. */
export interface KeptTest {
  readonly scenario: string;
  /** The test file that runs the scenario. */
  readonly test: string;
  /** The command that runs only this test. */
  readonly command: string;
  /** The command that installs a package which the test needs and the project lacks. */
  readonly install?: string;
}

/** How reliably a shrunk scenario fails in the same way. */
export interface Robustness {
  /** Runs behind each of the two counts. */
  readonly runs: number;
  /** Failures with the seeds 1 to `runs`. */
  readonly seeds: number;
  /** Failures when each seed also scales each interval of the plan by up to ± `percent`. */
  readonly timings: number;
  readonly percent: number;
}

/** How large a run is. */
export interface RunSize {
  readonly faults: number;
  /** What clients and operators ask for. */
  readonly requests: number;
  /** Members, spares included. */
  readonly nodes: number;
  readonly clients: number;
  /** Virtual time up to the violation. */
  readonly virtualMs: number;
}
