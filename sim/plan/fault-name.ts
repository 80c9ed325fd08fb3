import type { Fault } from './fault-plan.ts';

/**
 * What a fault is called where people read and count: its kind, or `suspend` for a pause in which the clock stands still.
 *
 * ```ts
 * const faults: FaultName[] = ['crash', 'partition', 'suspend'];
 * ```
 */
export type FaultName = Fault['kind'] | 'suspend';

/** The same, where a restart with another version has a name of its own. */
export type FaultWord = FaultName | 'upgrade' | 'downgrade';

/**
 * What a seed can draw. `kill` is a crash of a program's process alone, by SIGKILL, and any other crash where no program runs.
 * `clientCrash` is the crash of a node of the group `client`, which the usual kinds leave running.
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
 * The kinds of fault that a protocol of which nothing else is known must bear. Losing a disk is not among them, for few
 * protocols bear it everywhere; nor is `suspend`, which no lease survives; nor `start`, which only powers on a node that has
 * never run.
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
