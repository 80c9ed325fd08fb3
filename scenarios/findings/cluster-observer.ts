import type { Attempts, RunFacts, RunObserver, RunResult, Watch } from '../../sim/index.ts';
import { FindingContext } from '../facts/facts.ts';
import type { FindingWatcher } from '../facts/facts.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { operatorReport } from '../operator/operator-report.ts';
import { operatorWatch } from '../operator/operator-watch.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { contextOf } from '../system/prepare.ts';
import { accountOf, countsOf } from './account.ts';
import type { ClusterFindings } from './account.ts';
import { watchBalancer } from './balancer.ts';
import { ClientAttempts } from './client-attempts.ts';
import { watchClocks } from './clocks.ts';
import { watchDifferences } from './differences.ts';
import { watchIneffectiveFaults } from './ineffective-faults.ts';
import { watchLeaderlessReports } from './leaderless-reports.ts';
import { MajorityService } from './majority-service.ts';
import { severalClusters, watchFullDisks, watchReturns } from './members.ts';
import { NonMembers } from './non-members.ts';
import { RefusedRequests } from './refused-requests.ts';

/**
 * Returns the observer that collects a cluster run's findings. If `whole` is true and the members are
 * controllers, it also records what operators would have seen.
 */
export function clusterObserver(generated: GeneratedRun, whole: boolean): RunObserver<ClusterTypes> {
  const finding = findingsWatch(generated);
  const watching = whole && generated.controller !== undefined ? operatorWatch(generated) : null;
  const isRoutine = generated.stated === undefined;
  let service: MajorityService | undefined;
  const watchService: Watch<ClusterTypes> = (view) =>
    (service = new MajorityService(contextOf(generated), view));
  return {
    watches: [
      finding.watch,
      ...(watching === null ? [] : [watching.watch]),
      ...(whole && isRoutine ? [watchService] : []),
    ],
    findings(result) {
      const operator = watching?.result(result) ?? null;
      const collected = finding.result(result);
      if (collected === null) return {};
      const { found, attempts, facts } = collected;
      const clients = service?.summary();
      return {
        ...(operator && { operator: (layout, measures) => operatorReport(operator, measures, layout) }),
        ...(attempts && { attempts: [attempts] }),
        findings: found.findings,
        ...(isRoutine && { isRoutine }),
        counts: countsOf(found),
        account: () => ({ ...accountOf(found, facts), ...(clients && { clients }) }),
      };
    },
  };
}

/** The findings and facts of a completed run. */
interface FindingsResult {
  readonly found: ClusterFindings;
  readonly attempts: Attempts | null;
  readonly facts: RunFacts;
}

/** A watch that collects findings. It is cheap enough for every run of a campaign. */
interface FindingsWatch {
  /** The watch to attach to the run. */
  readonly watch: Watch<ClusterTypes>;
  /** Returns the results, once after the run. Returns null if the run never started. */
  result(result: RunResult): FindingsResult | null;
}

/**
 * Creates the watch that collects the findings of a generated run.
 *
 * A new watcher goes into `watchers`, which attaches its hooks and collects its findings. Parts get no
 * `onWake` (see `Monitor.parts`), so it is forwarded to the balancer's watcher. That one takes every call for
 * its next sample: if a second watcher schedules wake-ups, they must be told apart.
 */
export function findingsWatch(generated: GeneratedRun): FindingsWatch {
  let resultOf: ((result: RunResult) => FindingsResult) | null = null;
  return {
    watch(view, report) {
      const facts = new FindingContext(view, generated);
      const clients = new ClientAttempts();
      const requests = new RefusedRequests(view, generated.plan);
      const nonMembers = new NonMembers(facts);
      const balancer = watchBalancer(facts, report);
      const watchers: readonly FindingWatcher[] = [
        watchIneffectiveFaults(facts),
        watchFullDisks(facts),
        watchLeaderlessReports(facts),
        watchClocks(facts),
        watchReturns(facts),
        balancer,
        watchDifferences(facts),
      ];
      resultOf = ({ violation }) => {
        // A violation ends the run abruptly, so the membership at that time is meaningless.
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
    result: (result) => resultOf?.(result) ?? null,
  };
}
