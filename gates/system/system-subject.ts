import type { GateCommand, Seed } from '../../reports/index.ts';
import type { RunRequest } from '../../runner/backend/run-request.ts';
import type { SimulationBackend } from '../../runner/backend/simulation-backend.ts';
import type { FaultPlan, Claim, RunResult, SystemInput } from '../../sim/index.ts';
import type { GateSubject } from '../loop/subject.ts';
import type { TestLocation } from '../test-location.ts';

/** The test that a gate is in, and the gate's options for failures. */
export interface GateTest {
  readonly location: TestLocation;
  readonly failure: Pick<RunRequest, 'shrinkMs' | 'nearbyRuns' | 'isKept' | 'rerunCommand'>;
  /** Receives the path of the HTML report of a failure. */
  readonly onPage?: ((path: string) => void) | undefined;
}

/** A system or a scenario, which the runner can open. */
export interface SystemSubject extends GateSubject {
  /** Prepares the subject for the runner's campaigns. `seed` is the first seed. */
  campaign(seed: number): Promise<CampaignSubject>;
}

/** The inputs of a gate in which fast-check draws a part of each run. */
export interface DrawnInputs {
  readonly inputOf: (seed: Seed) => SystemInput;
  /** The reasons to doubt that the arbitrary draws what its author has meant. */
  readonly doubts: readonly Claim[];
  /** Shrinks what was drawn for a seed that fails, and returns the smallest input that fails in the same way. */
  shrink(seed: Seed, failed: RunResult, limitMs: number | null): Promise<SystemInput>;
}

/** The plans that fast-check draws in a gate over a scenario. */
export interface DrawnPlans extends Pick<DrawnInputs, 'doubts'> {
  readonly planOf: (seed: Seed) => FaultPlan;
}

/** The scenario of a campaign that runs inside a test. */
export interface CampaignSubject extends Pick<SimulationBackend, 'open'> {
  /** The scenario's name or path. */
  readonly scenario: string;
  /** The test to rerun, if the command cannot execute the runs on its own. */
  readonly gate?: GateCommand;
}

/** A gate has none of the command's options that change a scenario. */
export const NO_CHANGES = { nodes: null, durationMicros: null, config: null, properties: null } as const;
