import type { Micros } from '../../../sim/index.ts';
import type { Reporter } from '../cluster.ts';
import type { Observation } from '../documented/observation.ts';
import { CONVERGENCE_BOUND } from '../documented/status-convergence.ts';
import { TrueStatuses } from '../documented/true-statuses.ts';
import type { TrueStatus } from '../documented/true-statuses.ts';

/** A change of a true status that the observer's list does not show yet. */
interface UnlistedChange {
  /** Whether the observer has lost the leader whose view it used. */
  readonly hasLostLeader: boolean;
}

/**
 * Measures how soon lists show a change of a true status; descriptions.ts defines the measures. A change that is
 * overtaken by the next one counts with the time until then if that exceeds 3 s, or else a very long timeout would
 * leave no measurement. `isPromised` says whether the 3 s apply to the run.
 */
export function measureStatusTimes(world: Observation, report: Reporter, isPromised: boolean): void {
  const statuses = TrueStatuses.of(world);
  const unlisted = new Map<TrueStatus, UnlistedChange>();
  /** Null until some peer has been online for 3 s. */
  let falselyOffline: number | null = null;
  const ageOf = ({ since, postponedBy }: TrueStatus): Micros => Math.max(0, world.now - since + postponedBy);
  const measure = (name: string, truth: TrueStatus): void =>
    report.measure(name, Math.round(ageOf(truth) / 1000));

  function measureListed(truth: TrueStatus): void {
    const change = unlisted.get(truth);
    if (change === undefined || statuses.listed(truth) !== truth.online) return;
    unlisted.delete(truth);
    measure('statusConvergenceMs', truth);
    if (isPromised && ageOf(truth) <= CONVERGENCE_BOUND) measure('checkedConvergenceMs', truth);
    if (change.hasLostLeader && truth.online === false) measure('lostLeaderMs', truth);
  }

  function measureOvertaken(truth: TrueStatus): void {
    if (unlisted.delete(truth) && ageOf(truth) > CONVERGENCE_BOUND) measure('statusConvergenceMs', truth);
  }

  function onDeadline(truth: TrueStatus): void {
    if (statuses.of(truth.observer, truth.subject) !== truth) return;
    if (isPromised) report.share('statusPromised', truth.postponedBy === 0 ? 1 : 0, 1);
    if (truth.online === true && truth.observer !== truth.subject) falselyOffline ??= 0;
  }

  statuses.listen({
    onTruth(truth, previous) {
      const { observer, reference, online } = truth;
      if (online !== undefined) world.at(truth.since + CONVERGENCE_BOUND, () => onDeadline(truth));
      if (previous === undefined) return;
      const hasLeftLeader = previous.reference !== observer && previous.reference !== reference;
      const hasLostLeader = hasLeftLeader || unlisted.get(previous)?.hasLostLeader === true;
      measureOvertaken(previous);
      if (online === undefined || previous.online !== !online) return;
      unlisted.set(truth, { hasLostLeader });
      measureListed(truth);
    },
    onListed(truth) {
      measureListed(truth);
      const isSettled = truth.online === true && ageOf(truth) >= CONVERGENCE_BOUND;
      if (isSettled && statuses.listed(truth) === false) falselyOffline = (falselyOffline ?? 0) + 1;
    },
  });
  world.listen({
    onEnd() {
      for (const truth of unlisted.keys()) measureOvertaken(truth);
      if (falselyOffline !== null) report.measure('falselyOffline', falselyOffline);
    },
  });
}
