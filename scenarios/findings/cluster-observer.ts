import type { Attempts, RunFacts, RunObserver, RunResult, Watch } from '../../sim/index.ts';
import { FindingContext } from '../facts/facts.ts';
import type { FindingWatcher } from '../facts/facts.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { operatorReport } from '../operator/operator-report.ts';
import { operatorWatch } from '../operator/operator-watch.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { accountOf, countsOf } from './account.ts';
import type { Found } from './account.ts';
import { watchBalancer } from './balancer.ts';
import { ClientAttempts } from './client-attempts.ts';
import { watchClocks } from './clocks.ts';
import { watchIdleFaults } from './idle-faults.ts';
import { severalClusters, watchFullDisks, watchLeaderlessReports, watchReturns } from './members.ts';
import { NonMembers } from './non-members.ts';
import { RefusedRequests } from './refused-requests.ts';

/**
 * Observes a run for what there is to say of it. `whole`: also for what operators would have seen; only controllers have
 * operators.
 */
export function clusterObserver(generated: GeneratedRun, whole: boolean): RunObserver<ClusterTypes> {
  const finding = findingsWatch(generated);
  const watching = whole && generated.controller !== undefined ? operatorWatch(generated) : null;
  return {
    watches: watching === null ? [finding.watch] : [finding.watch, watching.watch],
    findings(result) {
      const operator = watching?.seen(result) ?? null;
      const made = finding.seen(result);
      if (made === null) return {};
      const { found, attempts, facts } = made;
      return {
        ...(operator && { operator: (layout, measures) => operatorReport(operator, measures, layout) }),
        ...(attempts && { attempts: [attempts] }),
        findings: found.findings,
        ...(generated.stated === undefined && { isRoutine: true }),
        counts: countsOf(found),
        account: () => accountOf(found, facts),
      };
    },
  };
}

/** What is known of a run that is over. */
interface Seen {
  readonly found: Found;
  readonly attempts: Attempts | null;
  readonly facts: RunFacts;
}

/** A watch of any run, those of campaigns too. It costs next to nothing. */
interface FindingsWatch {
  /** To be given to the run. */
  readonly watch: Watch<ClusterTypes>;
  /** Asked once, when the run is over; null if it never began. */
  seen(result: RunResult): Seen | null;
}

/** Watches a run that was generated like this. */
export function findingsWatch(generated: GeneratedRun): FindingsWatch {
  let seenBy: ((result: RunResult) => Seen) | null = null;
  return {
    watch(view, report) {
      const facts = new FindingContext(view, generated);
      const clients = new ClientAttempts();
      const requests = new RefusedRequests(view, generated.plan);
      const nonMembers = new NonMembers(facts);
      const balancer = watchBalancer(facts, report);
      const watchers: readonly FindingWatcher[] = [
        watchIdleFaults(facts),
        watchFullDisks(facts),
        watchLeaderlessReports(facts),
        watchClocks(facts),
        watchReturns(facts),
        balancer,
      ];
      seenBy = ({ violation }) => {
        // A violation ends a run in the middle of everything: who is a member by then says nothing.
        const passed = violation === null;
        return {
          found: {
            refused: requests.list(passed),
            nonMembers: passed ? nonMembers.list() : [],
            unserved: clients.unserved(passed),
            findings: [
              ...watchers.flatMap((watcher) => watcher.findings()),
              ...(passed ? severalClusters(facts) : []),
            ],
          },
          attempts: clients.attempts,
          facts: facts.absences.facts,
        };
      };
      return {
        parts: [facts.absences, requests, nonMembers, clients, ...watchers],
        onWake: () => balancer.onWake?.(),
      };
    },
    seen: (result) => seenBy?.(result) ?? null,
  };
}
