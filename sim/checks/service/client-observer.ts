import type { FaultPlan } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { WorldView } from '../property/world-view.ts';
import type { RunObserver } from '../../runs/results/system-run.ts';
import { ANY_CLIENT, ClientWaits } from './client-waits.ts';
import type { ClientTerms } from './client-waits.ts';
import { FaultPeriods } from './fault-periods.ts';
import { slowRecoveries } from './outage-fault.ts';
import { slowestRecovery } from './recoveries.ts';
import { longestOf, outagesOf, serviceOf } from './service-of.ts';

/**
 * Returns an observer of the service that a run's clients receive. `terms` is undefined if the system defines
 * none. If `whole` is true, it also collects the details that are reported only for single runs.
 */
export function clientObserver(
  { requests }: Pick<FaultPlan, 'requests'>,
  terms: ClientTerms | undefined,
  whole: boolean,
): RunObserver<ProcessTypes> {
  const hasPlannedRequests = requests.length > 0;
  // Without planned requests, every message would have to be inspected, which is too slow for a campaign.
  if (!hasPlannedRequests && !whole) return { watches: [], findings: () => ({}) };
  let monitors: {
    readonly view: WorldView<ProcessTypes>;
    readonly waits: ClientWaits;
    readonly faults: FaultPeriods;
  } | null = null;
  return {
    watches: [
      (view) => {
        const waits = new ClientWaits(view, terms ?? ANY_CLIENT, hasPlannedRequests, undefined, {
          countsSegments: false,
        });
        const faults = new FaultPeriods(view, terms ?? ANY_CLIENT);
        monitors = { view, waits, faults };
        return { parts: [waits, faults] };
      },
    ],
    findings({ violation, virtualMicros }) {
      if (monitors === null) return {};
      const { view, waits, faults } = monitors;
      const completed = waits.all.filter(({ until }) => until < Infinity);
      // A system that responds to no request of the plan is assumed not to be a service.
      const isService = terms !== undefined || completed.length > 0;
      if (!isService) return {};
      // A violation ends the run abruptly, so the requests that are still pending are not counted.
      const known = violation === null ? waits.all : completed;
      const unserved = known.filter(({ isServed }) => !isServed).length;
      const outages = outagesOf(waits.all, virtualMicros, faults.all);
      const outage = longestOf(outages);
      const recovery = slowestRecovery(known, virtualMicros, faults.all, outages.at(-1));
      // An outage before the first client is served is startup, not a slow recovery.
      const findings = slowRecoveries(outages.filter(({ from }) => from >= waits.servedFrom));
      const service = whole
        ? serviceOf(known, virtualMicros, (client) => view.name(client), faults.all)
        : null;
      return {
        counts: {
          ...(unserved > 0 && { unserved: { asked: known.length, unserved } }),
          ...(outage && { outage }),
          ...(recovery && { recovery }),
        },
        ...(findings.length > 0 && { findings }),
        ...(service && { service, waits: waits.all }),
      };
    },
  };
}
