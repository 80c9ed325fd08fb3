import type { Fault, SessionPhase } from '../plan/fault-plan.ts';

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

/** A {@link FaultWord}, or a fault that only programs have. `kill` is a SIGKILL that waits for a phase of a session. */
export type FaultKey = FaultWord | 'reset' | 'terminate' | 'dns' | 'kill';

/** The kinds of fault that services get in addition to {@link FAULT_KINDS}. `startup`: faults before the service is ready. */
export const SERVICE_FAULTS = ['reset', 'terminate', 'dns', 'startup'] as const;

/** One of {@link SERVICE_FAULTS}. */
export type ServiceFault = (typeof SERVICE_FAULTS)[number];

const LIMITED_ISOLATIONS = { connection: 'reset', session: 'terminate', dns: 'dns' } as const;

/** The key of a fault in the scenario files of a user's system, and in counts. */
export function faultKey(fault: Fault): FaultKey {
  if (fault.kind === 'isolate' && fault.only !== undefined) return LIMITED_ISOLATIONS[fault.only];
  return fault.kind === 'crash' && phaseOf(fault) !== undefined ? 'kill' : faultWord(fault);
}

/** The phase of a database session that a fault waits for, if any. */
export function phaseOf(fault: Fault): SessionPhase | undefined {
  return 'when' in fault && fault.when?.on === 'send' ? fault.when.phase : undefined;
}

/** Whether a fault ends one connection, and so has no duration. */
export function endsConnection(fault: Fault): boolean {
  return fault.kind === 'isolate' && (fault.only === 'connection' || fault.only === 'session');
}

/**
 * A kind of fault that a seed can generate. `kill` sends SIGKILL to a program's process, and is a plain crash for other
 * nodes. `clientCrash` crashes a node of the group `client`, which the default kinds never do.
 */
export type DrawnFault = FaultWord | 'kill' | 'clientCrash' | ServiceFault;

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
