import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { SECOND, faultKey } from '../../../sim/index.ts';
import type {
  Fault,
  Finding,
  Micros,
  ProcessTypes,
  RunObserver,
  ObligationResult,
} from '../../../sim/index.ts';
import { runsAfter } from '../runtime/termination.ts';
import { doubt } from '../../../sim/checks/property/obligations.ts';

/** A restart that comes up to this long before the crash's `for` is over counts as what the scenario says. */
const TOLERANCE = SECOND / 10;

/**
 * Warns if a program restarts by itself after a signal, sooner than the scenario file suggests. Such a scenario passes
 * without testing the failover that it was written for.
 */
export function earlyRestarts(): RunObserver<ProcessTypes> {
  const found: Finding[] = [];
  const obligations: ObligationResult[] = [];
  return {
    watches: [
      (view) => {
        const signalled = new Map<
          string,
          { readonly fault: Fault & { kind: 'crash' }; readonly at: Micros }
        >();
        return {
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
            if (crash === undefined || view.now + TOLERANCE >= crash.at + (crash.fault.for ?? Infinity))
              return;
            if (crash.fault.for !== undefined) {
              const id = `the outage of ${name} for ${durationOfMicros(crash.fault.for)}`;
              const reason = `because a program restarts by itself after ${crash.fault.signal}`;
              obligations.push(doubt(id, reason, 'To keep it down, add `stays: down` to the crash.'));
            }
            found.push({
              kind: 'early-restart',
              subjects: [name],
              text: `${name} was back after ${durationOfMicros(view.now - crash.at)}, because a program restarts by itself after ${crash.fault.signal}`,
              remedy:
                'To keep it down, add `stays: down` to the crash. If the restart is intended, state its delay in `for`.',
            });
          },
        };
      },
    ],
    findings: ({ violation }) =>
      violation === null && found.length > 0 ? { findings: found.slice(0, 1), obligations } : {},
  };
}
