import type { ProcessTypes } from '../../process/process.ts';
import type { AcceptanceResult } from '../../property/acceptance-result.ts';
import type { Monitor, PropertyInfo, Reporter } from '../../property/property.ts';
import type { GoalName } from '../acceptance/cluster-goals.ts';
import { OPERATION_STEPS } from '../acceptance/steps.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';
import {
  FOLLOWERS_CATCH_UP,
  LEADER_COMMITS,
  LEADER_RETURNS,
  OPERATIONS_SUCCEED,
} from './liveness-properties.ts';
import { NO_STABLE_LEADER, reportSkippedStep } from './skipped-steps.ts';
import type { StallReporter } from './stall-reporter.ts';

/** The property that each kind of goal tests. */
const PROPERTIES: Readonly<Record<GoalName, PropertyInfo>> = {
  leader: LEADER_RETURNS,
  commit: LEADER_COMMITS,
  'catch-up': FOLLOWERS_CATCH_UP,
  operation: OPERATIONS_SUCCEED,
};

/** Turns the results of the acceptance phase into those of properties. */
export class GoalJudge implements Monitor<ProcessTypes> {
  private readonly cluster: ObservedCluster;
  private readonly stalls: StallReporter;
  private readonly report: Reporter;
  /** The properties with a goal that could not be tried for lack of a leader. */
  private readonly untried = new Set<PropertyInfo>();
  /** Whether the latest goal was missed for that reason. */
  private lacksLeader = false;

  constructor(cluster: ObservedCluster, stalls: StallReporter, report: Reporter) {
    this.cluster = cluster;
    this.stalls = stalls;
    this.report = report;
  }

  onAcceptance(result: AcceptanceResult): void {
    if (result.kind === 'skipped') {
      reportSkippedStep(result.step, this.cluster, this.report);
      if (this.lacksLeader && OPERATION_STEPS.some((kind) => kind === result.step))
        this.untried.add(OPERATIONS_SUCCEED);
    }
    if (result.kind !== 'missed' && result.kind !== 'reached') return;
    const property = PROPERTIES[result.goal.name as GoalName];
    this.lacksLeader = result.kind === 'missed' && this.stalls.missed(result) === LEADER_RETURNS;
    if (this.lacksLeader && property !== LEADER_RETURNS) this.untried.add(property);
    if (result.kind === 'reached' && (property === LEADER_COMMITS || property === OPERATIONS_SUCCEED))
      this.report.exercise(property.id);
  }

  /** A run gets here only if the lack of a leader was no violation. */
  onEnd(): void {
    for (const { id } of this.untried) this.report.excuse?.(id, NO_STABLE_LEADER);
  }
}
