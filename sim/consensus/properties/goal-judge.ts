import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { AcceptanceResult } from '../../checks/property/acceptance-result.ts';
import { defineExcuse } from '../../checks/property/excuse.ts';
import type { Monitor, PropertyInfo, Reporter } from '../../checks/property/property.ts';
import type { GoalName } from '../acceptance/cluster-goals.ts';
import { CONVINCING_COMMITS } from '../acceptance/commit-watch.ts';
import { ANY_OPERATION, OPERATION_STEPS } from '../acceptance/steps.ts';
import { DeclaredResponses } from '../members/declared-responses.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';
import { WRITE_OPTION } from '../plans/declared-requests.ts';
import { formatResponse } from '../story/format-response.ts';
import {
  FOLLOWERS_CATCH_UP,
  LEADER_COMMITS,
  LEADER_RETURNS,
  OPERATIONS_SUCCEED,
} from './liveness-properties.ts';
import { NO_STABLE_LEADER, reportSkippedStep } from './skipped-steps.ts';
import type { StallReporter } from './stall-reporter.ts';

/** The leader may add entries of its own, but it may also commit a write whose response `isServed` rejects. */
export const WRITES_REFUSED = defineExcuse({
  effect: 'undecided',
  cause: 'because the leader applied new entries, but served no write',
  remedy:
    "Check why it refuses the requests of consensus.write, or let the system's isServed accept that response.",
});

/** The property that each kind of goal tests. */
const PROPERTIES: Readonly<Record<GoalName, PropertyInfo>> = {
  leader: LEADER_RETURNS,
  commit: LEADER_COMMITS,
  'catch-up': FOLLOWERS_CATCH_UP,
  operation: OPERATIONS_SUCCEED,
};

/** Turns the results of the acceptance phase into those of properties. */
export class GoalJudge implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly responses: DeclaredResponses;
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
    this.responses = new DeclaredResponses(cluster);
    this.parts = [this.responses];
  }

  onAcceptance(result: AcceptanceResult): void {
    if (result.kind === 'skipped') {
      reportSkippedStep(result.step, this.cluster, this.report);
      if (this.lacksLeader && [...OPERATION_STEPS, ANY_OPERATION].includes(result.step))
        this.untried.add(OPERATIONS_SUCCEED);
    }
    if (result.kind !== 'missed' && result.kind !== 'reached') return;
    const property = PROPERTIES[result.goal.name as GoalName];
    this.lacksLeader = result.kind === 'missed' && this.stalls.missed(result) === LEADER_RETURNS;
    if (this.lacksLeader && property !== LEADER_RETURNS) this.untried.add(property);
    if (result.kind === 'missed') return;
    if (property === LEADER_COMMITS) this.judgeCommit(result.since);
    if (property === OPERATIONS_SUCCEED) this.report.exercise(property.id);
  }

  /** A run gets here only if the lack of a leader was no violation. */
  onEnd(): void {
    for (const { id } of this.untried) this.report.excuse?.(id, NO_STABLE_LEADER);
  }

  /** The growth of `applied` says nothing about writes if those that have preceded it were refused. */
  private judgeCommit(since: Micros): void {
    const writes = this.responses.since(WRITE_OPTION, since);
    const last = writes.slice(-CONVINCING_COMMITS).filter(({ outcome }) => outcome === 'refused');
    if (last.length < CONVINCING_COMMITS || writes.some(({ outcome }) => outcome === 'served'))
      return this.report.exercise(LEADER_COMMITS.id);
    const seen = `the last response is ${formatResponse(last.at(-1)?.response)}`;
    this.report.excuse?.(LEADER_COMMITS.id, WRITES_REFUSED, seen);
  }
}
