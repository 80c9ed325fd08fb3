import type { Fault, SessionPhase } from '../../primitives/plan/fault-plan.ts';

/**
 * Maps each kind of fault that plans and traces store as a variant of another kind to the stored `kind`. For
 * example, `kill` is stored as a `crash` with a SIGKILL that waits for a phase of a session.
 */
export interface StoredKinds {
  readonly suspend: 'pause';
  readonly upgrade: 'restart';
  readonly downgrade: 'restart';
  readonly reset: 'isolate';
  readonly terminate: 'isolate';
  readonly dns: 'isolate';
  readonly kill: 'crash';
}

/** The name of a kind of fault: its key in the table of descriptors, in scenario files and in counts. */
export type FaultKey = Fault['kind'] | keyof StoredKinds;

/** A fault of one kind, as plans and traces store it. */
export type FaultOf<K extends FaultKey> = Extract<
  Fault,
  { readonly kind: K extends keyof StoredKinds ? StoredKinds[K] : K }
>;

const KEY_OF_ONLY = { connection: 'reset', session: 'terminate', dns: 'dns' } as const;

/** Returns the key of a stored fault's kind, such as `suspend` for a `pause` that stops the clock. */
export function faultKey(fault: Fault): FaultKey {
  if (fault.kind === 'isolate' && fault.only !== undefined) return KEY_OF_ONLY[fault.only];
  if (fault.kind === 'crash' && phaseOf(fault) !== undefined) return 'kill';
  if (fault.kind === 'pause' && fault.clock === 'stopped') return 'suspend';
  if (fault.kind === 'restart' && fault.version !== undefined)
    return fault.version === 'next' ? 'upgrade' : 'downgrade';
  return fault.kind;
}

/** Returns the phase of a database session that triggers a fault, if any. */
export function phaseOf(fault: Fault): SessionPhase | undefined {
  return 'when' in fault && fault.when?.on === 'send' ? fault.when.phase : undefined;
}
