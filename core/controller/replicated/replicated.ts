import { keyValueMachine } from '../../key-value/index.ts';
import type { KeyValue, KeyValueCommand, KeyValueResult, KeyValueState } from '../../key-value/index.ts';
import type { Micros, NodeId } from '../../process/process.ts';
import type { Applied, Machine } from '../../raft/index.ts';
import { limitOf } from '../limits.ts';
import type { LoweredLimits } from '../limits.ts';

/** The replicated status of one controller (`ClusterState`, requirement S1.1). */
export interface StatusRecord {
  readonly online: boolean;
  /**
   * The incarnation of the member that the record describes. Any other incarnation of the node starts with an
   * unknown status.
   */
  readonly incarnation: number;
}

/** The records by node id; undefined where none has been agreed on: such a controller counts as offline. */
type StatusRecords = readonly (StatusRecord | undefined)[];

/** Why a status was changed. */
export type StatusCause =
  /** The leader has observed the controller going online or offline. */
  | 'observed'
  /** A newly elected leader has found that the replicated status differs from its own observation. */
  | 'elected'
  /** Another controller has reported that the replicated status differs from its own observation. */
  | 'sync'
  /** The periodic repair task has found that the replicated status differs from the observed one. */
  | 'repair';

/** Command that changes one status record. */
export interface StatusCommand {
  readonly kind: 'status';
  readonly node: NodeId;
  readonly incarnation: number;
  readonly online: boolean;
  readonly cause: StatusCause;
  /**
   * The age of the leader's newest proof that the controller is alive, in microseconds of the leader's clock,
   * or -1 if it has none.
   */
  readonly evidenceAge: Micros;
}

/**
 * The audit record of one change of a controller's replicated online status (requirement S1.4). It is part of
 * the replicated state, so each change has exactly one.
 */
export interface StatusAudit {
  /** Sequence number of the change, from 1. */
  readonly number: number;
  readonly node: NodeId;
  readonly before: 'online' | 'offline' | 'unknown';
  readonly after: 'online' | 'offline';
  readonly cause: StatusCause;
  readonly evidenceAge: Micros;
}

/** Returns the label with which an audit record shows the online status in a status record. */
function statusLabel(record: StatusRecord | undefined): StatusAudit['before'] {
  if (record === undefined) return 'unknown';
  return record.online ? 'online' : 'offline';
}

/** The replicated state of a cluster. */
export interface ReplicatedState {
  /** The data of the cluster's clients. */
  readonly store: KeyValueState;
  readonly status: StatusRecords;
  /** The audit records of the latest changes of the controllers' online statuses, oldest first. */
  readonly audit: readonly StatusAudit[];
  /** The total number of status changes so far, including those no longer in `audit`. */
  readonly audited: number;
  /**
   * By node id: the incarnation and address of each member that is known to have persisted the cluster id and
   * started Raft.
   */
  readonly bound: readonly (BoundMember | undefined)[];
}

/** A member whose node is known to be bound: it has persisted this cluster's id and started Raft. */
interface BoundMember {
  readonly incarnation: number;
  readonly address: string;
}

/**
 * A command that records that a new member's node has persisted the cluster id and started Raft. It is
 * idempotent.
 */
export interface BoundCommand {
  readonly kind: 'bound';
  readonly node: NodeId;
  readonly incarnation: number;
  readonly address: string;
}

/** The result of a {@link BoundCommand}: whether it changed the replicated state. */
interface BoundResult {
  readonly kind: 'bound';
  readonly changed: boolean;
}

/** The result of a {@link StatusCommand}: whether it changed the controller's replicated online status. */
interface StatusResult {
  readonly kind: 'status';
  readonly changed: boolean;
}

/** The state, command, result and query types of {@link replicatedMachine}. */
export interface Replicated {
  readonly State: ReplicatedState;
  readonly Command: KeyValueCommand | StatusCommand | BoundCommand;
  readonly Result: KeyValueResult | StatusResult | BoundResult;
  readonly Query: KeyValue['Query'];
  readonly Answer: KeyValue['Answer'];
}

/**
 * Returns the state machine that controllers replicate: the clients' data and the cluster's metadata. No result depends
 * on the old audit records, so controllers may keep different numbers of them.
 */
export const replicatedMachineWith = (limits: LoweredLimits): Machine<Replicated> => ({
  initial: { store: keyValueMachine.initial, status: [], audit: [], audited: 0, bound: [] },
  apply(state: ReplicatedState, command: Replicated['Command']): Applied<Replicated> {
    switch (command.kind) {
      case 'put':
      case 'cas': {
        const applied = keyValueMachine.apply(state.store, command);
        return {
          state: applied.state === state.store ? state : withStore(state, applied.state),
          result: applied.result,
        };
      }
      case 'status':
        return applyStatus(state, command, limitOf('auditRecords', limits));
      case 'bound':
        return applyBound(state, command);
    }
  },
  query: (state, query) => keyValueMachine.query(state.store, query),
});

/** The replicated state machine with the usual limits. */
export const replicatedMachine = replicatedMachineWith({});

function applyStatus(
  state: ReplicatedState,
  command: StatusCommand,
  maxRecords: number,
): Applied<Replicated> {
  const { node, incarnation, online, cause, evidenceAge } = command;
  const known = state.status[node];
  const before = known?.incarnation === incarnation ? known : undefined;
  if (before?.online === online) return { state, result: { kind: 'status', changed: false } };
  const status = state.status.slice();
  while (status.length < node) status.push(undefined);
  status[node] = { online, incarnation };
  const audited = state.audited + 1;
  const record: StatusAudit = {
    number: audited,
    node,
    before: statusLabel(before),
    after: online ? 'online' : 'offline',
    cause,
    evidenceAge,
  };
  const audit = [...state.audit, record].slice(-maxRecords);
  return {
    state: { store: state.store, status, audit, audited, bound: state.bound },
    result: { kind: 'status', changed: true },
  };
}

/**
 * Returns a copy of the replicated state with a new key-value store. It copies field by field, because every
 * write calls it and a spread takes several times as long.
 */
function withStore(
  { status, audit, audited, bound }: ReplicatedState,
  store: KeyValueState,
): ReplicatedState {
  return { store, status, audit, audited, bound };
}

function applyBound(state: ReplicatedState, command: BoundCommand): Applied<Replicated> {
  const { node, incarnation, address } = command;
  const known = state.bound[node];
  if (known?.incarnation === incarnation && known.address === address) {
    return { state, result: { kind: 'bound', changed: false } };
  }
  const bound = state.bound.slice();
  while (bound.length < node) bound.push(undefined);
  bound[node] = { incarnation, address };
  const { store, status, audit, audited } = state;
  return { state: { store, status, audit, audited, bound }, result: { kind: 'bound', changed: true } };
}
