import type { Micros, Stream } from '../../../../sim/index.ts';
import type { FeatureName } from '../../../input/file/scenario-keywords.ts';
import type { Scenario, ScenarioAction } from '../../../input/file/scenario.ts';
import type { ControllerLayerSettings } from '../../../nodes/raft-cluster/system.ts';
import type { FaultContext } from '../fault-context.ts';

/**
 * Something that only some seeds of a scenario have: a group of settings, a part of the deployment, or a kind of
 * trouble. A feature that every run had would hide the bugs that need its absence.
 *
 * The default scenario tests the documented 3 s, so no feature changes the network or the timeout of the online
 * status.
 */
export interface Feature {
  /** The name in a run's summary. */
  readonly label: string;
  /** Whether a run with these nodes and the features that come before this one can have it. Default: always. */
  fits?(nodes: NodeCounts, earlier: readonly FeatureName[], run: RunOutline): boolean;
  /** Draws the scenario keys that switch it on. A key that the file or an earlier feature states wins. */
  keys?(nodes: NodeCounts, stream: Stream): FeatureKeys;
  /** Returns keys that replace those of earlier features. A key that the file states still wins. */
  replacesKeys?(scenario: Scenario, earlier: readonly FeatureName[]): FeatureKeys;
  readonly opening?: Opening;
  /** What happens among the other generated faults. */
  readonly actions?: ActionGenerator;
}

/** What happens before the episodes, which wait for `length`. */
export interface Opening {
  readonly length: Micros;
  readonly actions: ActionGenerator;
}

/** The numbers of initial voters and of spares. */
export interface NodeCounts {
  readonly voters: number;
  readonly spares: number;
}

/** What else is known about a run when a feature is drawn. */
export interface RunOutline {
  /** The scenario with the keys of the earlier features. */
  readonly scenario: Scenario;
  /** The length of the chaos phase, if an option has fixed it. Otherwise an opening extends the run. */
  readonly duration: Micros | undefined;
}

/** The sections of a scenario that a feature can fill in. */
export type FeatureKeys = Pick<
  Scenario,
  'cluster' | 'clocks' | 'workload' | 'balancer' | 'discovery' | 'chaos'
>;

/** What a feature's actions can depend on. */
export interface FeatureContext extends FaultContext {
  readonly controller: ControllerLayerSettings;
  readonly clients: number;
  /** The actions of the same period that the `chaos` section and the earlier features have generated. */
  readonly earlier: readonly ScenarioAction[];
}

/** Draws actions for the period from 0 to `context.end`, in any order. */
export type ActionGenerator = (context: FeatureContext, stream: Stream) => readonly ScenarioAction[];
