import type { TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { PropertyFamily } from '../property/property.ts';
import { ClientWaits, isPending } from './client-waits.ts';
import type { ClientTerms } from './client-waits.ts';
import { FaultPeriods } from './fault-periods.ts';
import { LatencyWatch } from './latency-watch.ts';
import { ObjectiveReport } from './objective-report.ts';
import type { ObjectiveWatch } from './objective-report.ts';
import { objectiveId, objectiveProperties } from './objectives.ts';
import { checkMeasureObjective, watchMeasureObjective } from './measure-objectives.ts';
import type { Objectives, ServiceObjective } from './objectives.ts';
import { OutageWatch } from './outage-watch.ts';
import { recoveryWatch } from './recovery-watch.ts';
import { ServedShareWatch } from './served-share-watch.ts';

/**
 * Returns the service-level objectives of a run as a property family. `requests` are those of the plan, or
 * null if clients send requests by themselves.
 */
export function objectiveFamily(
  objectives: Objectives,
  terms: ClientTerms,
  requests: readonly TimedRequest[] | null,
): PropertyFamily<ProcessTypes> {
  const { served, outage, recovery, p50, p95, p99 } = objectives;
  const planned = requests?.filter(({ body }) => terms.asks(body) !== null).length ?? Infinity;
  const properties = objectiveProperties(objectives);
  return {
    name: 'objectives',
    properties,
    monitor(view, report, selected) {
      const watches: ObjectiveWatch[] = [];
      const waits = new ClientWaits(view, terms, requests !== null, (wait) => {
        for (const watch of watches) {
          if (isPending(wait)) watch.onWaitStart?.(wait);
          else watch.onWaitEnd?.(wait);
        }
      });
      const faults = new FaultPeriods(view, terms);
      const add = <B>(
        key: ServiceObjective,
        bound: B | undefined,
        of: (own: ObjectiveReport, bound: B) => ObjectiveWatch,
      ) => {
        const id = objectiveId(key);
        if (bound !== undefined && selected.has(id))
          watches.push(
            of(new ObjectiveReport(id, view, report, waits, outage === undefined ? faults.all : null), bound),
          );
      };
      add('served', served, (own, minShare) => new ServedShareWatch(own, minShare, planned));
      add('outage', outage, (own, limit) => new OutageWatch(own, limit, faults.all));
      add('recovery', recovery, (own, limit) => recoveryWatch(own, limit, faults.all));
      add('p50', p50, (own, limit) => new LatencyWatch(own, 50, limit, planned));
      add('p95', p95, (own, limit) => new LatencyWatch(own, 95, limit, planned));
      add('p99', p99, (own, limit) => new LatencyWatch(own, 99, limit, planned));
      const checked = properties.filter(({ id }) => selected.has(id));
      for (const info of checked) watchMeasureObjective(info, report);
      return {
        parts: [waits, faults],
        onWake() {
          for (const watch of watches) watch.onWake?.();
        },
        onEnd() {
          for (const watch of watches) watch.onEnd?.();
          for (const info of checked) checkMeasureObjective(info, report);
        },
      };
    },
  };
}
