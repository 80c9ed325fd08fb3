import type { FaultPlan } from '../plan/fault-plan.ts';
import type { ProcessTypes } from '../process/process.ts';
import type { RunObserver } from '../results/system-run.ts';
import type { WorldView } from '../property/world-view.ts';
import { ANY_CLIENT, ClientWaits } from './client-waits.ts';
import type { ClientTerms } from './client-waits.ts';
import { longestOf, outagesOf, serviceOf } from './service-of.ts';
import { FaultPeriods } from './fault-periods.ts';
import { slowRecoveries } from './outage-fault.ts';

/**
 * Observes what the clients of a run get. `terms`: absent where nothing is known of the system. `whole`: also for what is only
 * reported of single runs.
 */
export function clientObserver(
  { requests }: Pick<FaultPlan, 'requests'>,
  terms: ClientTerms | undefined,
  whole: boolean,
): RunObserver<ProcessTypes> {
  const isAsked = requests.length > 0;
  // Where clients ask by themselves, every message would have to be looked at.
  if (!isAsked && !whole) return { watches: [], findings: () => ({}) };
  let watched: {
    readonly view: WorldView<ProcessTypes>;
    readonly waits: ClientWaits;
    readonly faults: FaultPeriods;
  } | null = null;
  return {
    watches: [
      (view) => {
        const waits = new ClientWaits(view, terms ?? ANY_CLIENT, isAsked);
        const faults = new FaultPeriods(view, terms ?? ANY_CLIENT);
        watched = { view, waits, faults };
        return { parts: [waits, faults] };
      },
    ],
    findings({ violation, virtualMicros }) {
      if (watched === null) return {};
      const { view, waits, faults } = watched;
      const answered = waits.all.filter(({ until }) => until < Infinity);
      // Systems that answer no request of the plan are not meant to.
      const isService = terms !== undefined || answered.length > 0;
      if (!isService) return {};
      // A violation ends a run in the middle of everything: what is open then says nothing.
      const known = violation === null ? waits.all : answered;
      const unserved = known.filter(({ isServed }) => !isServed).length;
      const outages = outagesOf(waits.all, virtualMicros, faults.all);
      const outage = longestOf(outages);
      // A service that has not served anybody yet has nothing to recover.
      const findings = slowRecoveries(outages.filter(({ from }) => from >= waits.servedFrom));
      const service = whole
        ? serviceOf(known, virtualMicros, (client) => view.name(client), faults.all)
        : null;
      return {
        counts: {
          ...(unserved > 0 && { unserved: { asked: known.length, unserved } }),
          ...(outage && { outage }),
        },
        ...(findings.length > 0 && { findings }),
        ...(service && { service, waits: waits.all }),
      };
    },
  };
}
