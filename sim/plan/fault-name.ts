import type { Fault } from './fault-plan.ts';

/**
 * The name of a fault in reports and options: its kind, or `suspend` for a pause that also stops the clock.
 *
 * ```ts
 * const faults: FaultName[] = ['crash', 'partition', 'suspend'];
 * ```
 */
export type FaultName = Fault['kind'] | 'suspend';

/** A {@link FaultName}, or a restart with another version. */
export type FaultWord = FaultName | 'upgrade' | 'downgrade';

/**
 * A kind of fault that a seed can generate. `kill` sends SIGKILL to a program's process, and is a plain crash for other
 * nodes. `clientCrash` crashes a node of the group `client`, which the default kinds never do.
 */
export type DrawnFault = FaultWord | 'kill' | 'clientCrash';

/** The name of a fault. */
export function faultName(fault: Fault): FaultName {
  return fault.kind === 'pause' && fault.clock === 'stopped' ? 'suspend' : fault.kind;
}

/** The name of a fault in scenario files and reports. */
export function faultWord(fault: Fault): FaultWord {
  if (fault.kind !== 'restart' || fault.version === undefined) return faultName(fault);
  return fault.version === 'next' ? 'upgrade' : 'downgrade';
}

/**
 * The default kinds of fault, which any protocol should tolerate. It omits disk loss, which few protocols survive;
 * `suspend`, which breaks every lease; and `start`, which only powers on a node.
 */
export const FAULT_KINDS: readonly FaultName[] = [
  'crash',
  'isolate',
  'partition',
  'pause',
  'cut',
  'clog',
  'slow',
  'lossy',
  'duplicate',
  'flap',
  'drift',
  'diskSlow',
  'diskFull',
  'restart',
  'heal',
];
