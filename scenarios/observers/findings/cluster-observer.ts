import type { Activity, Attempts, RunFacts, RunObserver, RunResult, Watch } from '../../../sim/index.ts';
import { FindingContext } from '../facts/facts.ts';
import type { FindingWatcher } from '../facts/facts.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { operatorReport } from '../operator/operator-report.ts';
import { operatorWatch } from '../operator/operator-watch.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { distanceFindings } from '../../input/regions/distance-findings.ts';
import { RegionService, unservedRegions } from '../../input/regions/region-service.ts';
import { slowestNetwork } from '../../input/regions/regions.ts';
import { contextOf } from '../../system/prepare.ts';
import { accountOf, countsOf } from './account.ts';
import type { ClusterFindings } from './account.ts';
import { SnapshotCounter, activityOf } from './activity.ts';
import { watchBalancer } from './balancer.ts';
import { ClientAttempts } from './clients/client-attempts.ts';
import { watchClocks } from './clocks.ts';
import { watchDifferences } from './differences.ts';
import { watchIneffectiveFaults } from './ineffective-faults.ts';
import { watchLeaderlessReports } from './leaderless-reports.ts';
import { MajorityService } from './clients/majority-service.ts';
import { severalClusters, watchFullDisks, watchReturns } from './members.ts';
import { NonMembers } from './non-members.ts';
import { RefusedRequests } from './refused-requests.ts';
import { watchSnapshotLoops } from './snapshot-loops.ts';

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
      ...(generated.clients > 0 ? [watchService] : []),
    ],
    findings(result) {
      const operator = watching?.result(result) ?? null;
      const collected = finding.result(result);
      if (collected === null) return {};
      const { found, attempts, facts, activity } = collected;
      const expectedService = service?.result();
      return {
        ...(operator && { operator: (layout, measures) => operatorReport(operator, measures, layout) }),
        ...(attempts && { attempts: [attempts] }),
        findings: found.findings,
        ...(isRoutine && { isRoutine }),
        latency: slowestNetwork(generated.profile.network).latency,
        initialMembers: generated.voters,
        counts: { ...countsOf(found), activity, ...(expectedService && { expectedService }) },
        account: () => accountOf(found, facts),
      };
    },
  };
}

/** The findings and facts of a completed run. */
interface FindingsResult {
  readonly found: ClusterFindings;
  readonly attempts: Attempts | null;
  readonly facts: RunFacts;
  readonly activity: readonly Activity[];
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
      const clients = new ClientAttempts(view);
      const requests = new RefusedRequests(view, generated.plan);
      const nonMembers = new NonMembers(facts);
      const snapshots = new SnapshotCounter();
      const located = generated.profile.network.regions;
      const regionService = located && new RegionService(located, view);
      const balancer = watchBalancer(facts, report);
      const watchers: readonly FindingWatcher[] = [
        watchIneffectiveFaults(facts),
        watchFullDisks(facts),
        watchLeaderlessReports(facts),
        watchClocks(facts),
        watchReturns(facts),
        watchSnapshotLoops(facts),
        balancer,
        watchDifferences(facts),
      ];
      resultOf = (result) => {
        // A violation ends the run abruptly, so the membership at that time is meaningless.
        const passed = result.violation === null;
        const refused = requests.list(passed);
        const regions = regionService?.result();
        return {
          found: {
            refused,
            nonMembers: passed ? nonMembers.list() : [],
            unserved: clients.unserved(passed),
            ...(regions && { regions }),
            findings: [
              ...distanceFindings(generated, facts.context),
              ...unservedRegions(regions ?? [], generated.objectives),
              ...watchers.flatMap((watcher) => watcher.findings()),
              ...(passed ? severalClusters(facts) : []),
            ],
          },
          attempts: clients.attempts,
          facts: facts.absences.facts,
          activity: activityOf({ succeeded: (verb) => requests.succeeded(verb), refused, snapshots }, result),
        };
      };
      return {
        parts: [
          facts.absences,
          requests,
          nonMembers,
          clients,
          snapshots,
          ...watchers,
          ...(regionService ? [regionService] : []),
        ],
        onWake: () => balancer.onWake?.(),
      };
    },
    result: (result) => resultOf?.(result) ?? null,
  };
}
