import type { FaultName, Micros, NodeRef, Duration } from '../../sim/index.ts';

/** A kind of fault, such as `crash` or `partition`. `suspend` is a pause that also stops the node's clock. */
export type FaultKind = FaultName;

/** Options of {@link faultPlans}. A time is text, such as `'60s'`, or a number of microseconds. */
export interface FaultPlanOptions {
  /** Names of the nodes that faults can target. */
  readonly nodes: readonly string[];
  /** Faults start before this time: the run's {@link RunSpan.chaos}. */
  readonly span: Micros | Duration;
  /**
   * The protocol's main timeout, such as the election timeout. Faults are shorter than this as often as longer.
   * Default: 1 s.
   */
  readonly timeout?: Micros | Duration;
  /** Nodes or symbols, such as `@leader`, that half of the faults target. */
  readonly favourites?: readonly NodeRef[];
  /** Critical times, such as a membership change. Half of the faults start near one. */
  readonly near?: readonly (Micros | Duration)[];
  /** The {@link System.messageKinds} whose sending can trigger a crash. */
  readonly messageKinds?: readonly string[];
  /** The kinds of fault to generate. Default: {@link FAULT_KINDS}. */
  readonly kinds?: readonly FaultKind[];
  /** Max clock drift, in parts per million. Default: 500. */
  readonly driftPpm?: number;
  /** Max faults per plan. Default: 12. */
  readonly atMost?: number;
}

/** The options of {@link faultPlans}, with the defaults filled in. */
export interface FaultSettings extends Required<FaultPlanOptions> {
  readonly span: Micros;
  readonly timeout: Micros;
  readonly near: readonly Micros[];
}
