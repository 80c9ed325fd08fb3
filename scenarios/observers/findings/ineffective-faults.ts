import { formatFault } from '../../../sim/format/text/fault.ts';
import type { Fault } from '../../../sim/index.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';
import { FAULTS_WITHOUT_EFFECT } from '../../../sim/runs/results/finding.ts';

/** The maximum number of faults that the finding names. */
const MAX_NAMED = 3;

/**
 * Reports planned faults that were never injected, because the reader of a passed run would assume that they
 * were tested.
 */
export function watchIneffectiveFaults({ generated }: FindingContext): FindingWatcher {
  const { plan, stated = [], statedWaits = [] } = generated;
  const planned = plan.faults.length;
  /**
   * The faults that the scenario's file lists explicitly. Only these are reported, because some randomly
   * generated faults always have no effect.
   */
  const inFile = new Set(stated.map((position) => plan.faults[position]?.fault));
  const skipped: Fault[] = [];
  /**
   * Maps each fault that is waiting for its trigger, such as a crash at the next save, to the planned fault
   * from which it came.
   */
  const waiting = new Map<Fault, Fault>();
  /** The state of each fault that has waited for it without success. */
  const awaited = new Map<Fault, string>();
  const requestsInFile = new Set(statedWaits.map((position) => plan.requests[position]));
  /** The states for which the file's requests have waited without success. */
  const missed = new Set<string>();
  let hasInjected = false;
  return {
    onFault(fault) {
      hasInjected = true;
      waiting.delete(fault);
    },
    onArmed(fault, from) {
      waiting.set(fault, from);
    },
    onFaultSkipped(fault) {
      skipped.push(fault);
    },
    onStateMissed(item) {
      if (item.after === undefined) return;
      if ('fault' in item) {
        skipped.push(item.fault);
        awaited.set(item.fault, item.after.state);
      } else if (requestsInFile.has(item)) missed.add(item.after.state);
    },
    findings() {
      const unsent = [...missed].map((state) => {
        return { kind: 'state-not-reached', text: `a request was not sent: ${notReached(state)}` };
      });
      const ineffective = [...skipped, ...waiting.values()].filter((fault) => inFile.has(fault));
      if (planned === 0 || (hasInjected && ineffective.length === 0)) return unsent;
      const named = ineffective.slice(0, MAX_NAMED).map((fault) => {
        const state = awaited.get(fault);
        return `${formatFault(fault)}${state === undefined ? '' : ` (${notReached(state)})`}`;
      });
      const more = ineffective.length > MAX_NAMED ? [`and ${ineffective.length - MAX_NAMED} more`] : [];
      const which = named.length === 0 ? '' : `: ${[...named, ...more].join('; ')}`;
      const text = hasInjected
        ? `${ineffective.length} of ${inFile.size} planned faults did not take effect${which}`
        : `none of the planned faults (${planned}) took effect${which}`;
      return [{ kind: FAULTS_WITHOUT_EFFECT, text }, ...unsent];
    },
  };
}

function notReached(state: string): string {
  return `the state ${state} did not come in time`;
}
