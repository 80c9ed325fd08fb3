import { allObservers } from '../../../sim/runs/results/observers.ts';
import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { SECOND, faultKey } from '../../../sim/index.ts';
import type { Claim, Fault, Micros, ProcessTypes, RunObserver, Watch } from '../../../sim/index.ts';
import { runsAfter } from '../runtime/termination.ts';
import { gap } from '../../../sim/checks/property/claim.ts';

/** A restart that comes up to this long before the crash's `for` is over counts as what the scenario says. */
const TOLERANCE = SECOND / 10;

/**
 * Warns if a program restarts by itself after a signal, sooner than the scenario file suggests. Such a scenario passes
 * without testing the failover that it was written for.
 */
export function earlyRestarts(): RunObserver<ProcessTypes> {
  const claims: Claim[] = [];
  const signalled = new Map<string, { readonly fault: Fault & { kind: 'crash' }; readonly at: Micros }>();
  const watch: Watch<ProcessTypes> = (view) => ({
    onFault(fault, ended) {
      // A kill in a phase of a session is meant to be short.
      if (ended || fault.kind !== 'crash' || faultKey(fault) === 'kill') return;
      if (fault.signal !== undefined && fault.stays === undefined)
        signalled.set(fault.node, { fault, at: view.now });
      else signalled.delete(fault.node);
    },
    onNote(node, note) {
      if (signalled.size === 0 || runsAfter(note) !== true) return;
      const name = view.name(node);
      const crash = signalled.get(name);
      signalled.delete(name);
      if (crash === undefined || view.now + TOLERANCE >= crash.at + (crash.fault.for ?? Infinity)) return;
      const { signal, for: length } = crash.fault;
      const cause = `because a program restarts by itself after ${signal}`;
      const remedy =
        'To keep it down, add `stays: down` to the crash. If the restart is intended, state its delay in `for`.';
      const text = `${name} was back after ${durationOfMicros(view.now - crash.at)}, ${cause}`;
      claims.push({ kind: 'early-restart', text, remedy });
      if (length !== undefined)
        claims.push(gap(`the outage of ${name} for ${durationOfMicros(length)}`, cause, remedy));
    },
  });
  return allObservers([{ watches: [watch], findings: () => ({ claims }) }]);
}
