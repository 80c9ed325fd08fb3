import { eventTimeOf, measureTime } from '../../../sim/index.ts';
import { violationOf } from '../../../sim/checks/acceptance/missed-goal.ts';
import type { AcceptanceResult } from '../../../sim/checks/property/acceptance-result.ts';
import { livenessExemptions } from '../bounds.ts';
import type { ClusterContext, ClusterFamily, Reporter, View } from '../cluster.ts';
import { declared, eventually } from '../declaration.ts';

/** The id of the property that the whole acceptance phase succeeds. */
export const ACCEPTS_WORK = 'accepts-work';

const PROPERTIES = declared({ tier: 'guarantee', subject: 'cluster' }, [
  eventually(
    ACCEPTS_WORK,
    'In the acceptance phase, the cluster recovers from the faults, and each step of the routine succeeds within a bound that follows from the settings.',
    ['C4', 'S0.7', 'S3.3'],
  ),
]);

/** By the name of a goal: the measure of its duration, and the narrower property that it also decides. */
const GOALS: ReadonlyMap<string, { readonly measure?: string; readonly property?: string }> = new Map([
  ['recovery', { property: 'recovers' }],
  ['write', { measure: 'acceptanceWriteMs', property: 'serves' }],
  ['read', { measure: 'acceptanceReadMs', property: 'serves' }],
  ['transfer', { measure: 'acceptanceTransferMs' }],
  ['join', { measure: 'acceptanceJoinMs' }],
  ['removal', { measure: 'acceptanceRemovalMs' }],
  ['failover', { measure: 'acceptanceFailoverMs' }],
  ['handover-write', { measure: 'acceptanceBalancerMs', property: 'handover-serves-clients' }],
  ['failover-write', { measure: 'acceptanceBalancerMs', property: 'failover-serves-clients' }],
]);

/**
 * Checks accepts-work: after the faults, the cluster reaches each goal of the acceptance routine within its bound. The
 * routine recovers, writes, reads, transfers leadership, joins and removes a member, and fails over.
 * `scenarios/runs/acceptance/` performs it, and a missed goal also violates its narrower property in {@link GOALS}.
 *
 * Nothing is checked without an acceptance phase. A run is exempt if its timeouts are too short for its network and
 * disks, or its profile has over 5 % loss, a bandwidth limit or saves over 100 ms. The phase is then left out, so no
 * result arrives here and none of these properties fails through it. `report.exempt` suppresses nothing: it only gives
 * the summary the reason.
 */
export function acceptsWork(context: ClusterContext): ClusterFamily {
  return {
    name: 'acceptance',
    properties: PROPERTIES,
    measuresFor: [...GOALS.values()].flatMap(({ property }) => property ?? []),
    monitor(view, report) {
      if (context.acceptance === undefined) return {};
      const exemptions = livenessExemptions(context);
      if (exemptions.length > 0) report.exempt?.(ACCEPTS_WORK, exemptions.join(', '));
      let completedSteps = 0;
      return {
        onAcceptance(result) {
          if (result.kind === 'completed') completedSteps += 1;
          judge(result, view, report);
        },
        // A routine that another violation has cut short earns no tick.
        onEnd: () => report.exercise(ACCEPTS_WORK, completedSteps),
      };
    },
  };
}

function judge(result: AcceptanceResult, view: View, report: Reporter): void {
  if (result.kind !== 'reached' && result.kind !== 'missed') {
    report.share('acceptanceStepsDone', result.kind === 'completed' ? 1 : 0, 1);
    // After a quiet period, the monitor of `recovers` has measured the recovery.
    if (result.kind === 'completed' && result.step === 'recover' && view.plannedEnd === view.recoveryFrom)
      measureTime(report, 'recoveryMs', { at: view.recoveryFrom }, eventTimeOf(view));
    return;
  }
  const { measure, property } = GOALS.get(result.goal.name) ?? {};
  if (property !== undefined) report.exercise(property);
  if (result.kind === 'missed') {
    report.exercise(ACCEPTS_WORK);
    // The first of the two that is selected fails.
    if (property !== undefined) report.violate(property, { ...violationOf(result), protects: ACCEPTS_WORK });
    report.violate(ACCEPTS_WORK, violationOf(result));
  } else if (measure !== undefined) measureTime(report, measure, { at: result.since }, eventTimeOf(view));
}
