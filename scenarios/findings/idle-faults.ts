import { formatFault } from '../../sim/format/text/fault.ts';
import type { Fault } from '../../sim/index.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';

/** Most faults that are named. */
const NAMED = 3;

/** Finds planned faults that never strike: a reader of a passed run takes them for tested. */
export function watchIdleFaults({ generated: { plan, stated = [] } }: FindingContext): FindingWatcher {
  const planned = plan.faults.length;
  /** Those that the scenario's file states: some of what a seed draws always finds no node. */
  const inFile = new Set(stated.map((position) => plan.faults[position]?.fault));
  const skipped: Fault[] = [];
  /** By the fault that waits for its moment: the planned one. */
  const waiting = new Map<Fault, Fault>();
  let hasStruck = false;
  return {
    onFault(fault) {
      hasStruck = true;
      waiting.delete(fault);
    },
    onArmed(fault, from) {
      waiting.set(fault, from);
    },
    onFaultSkipped(fault) {
      skipped.push(fault);
    },
    findings() {
      const idle = [...skipped, ...waiting.values()].filter((fault) => inFile.has(fault));
      if (planned === 0 || (hasStruck && idle.length === 0)) return [];
      const named = idle.slice(0, NAMED).map(formatFault);
      const more = idle.length > NAMED ? [`and ${idle.length - NAMED} more`] : [];
      const which = named.length === 0 ? '' : `: ${[...named, ...more].join('; ')}`;
      const text = hasStruck
        ? `${idle.length} of ${inFile.size} planned faults did not take effect${which}`
        : `none of the planned faults (${planned}) took effect${which}`;
      return [{ kind: 'faults-without-effect', subjects: [], text }];
    },
  };
}
