import { APPLY, RAFT_DEFAULTS, lastIndex, raft } from '../../../../../core/raft/index.ts';
import type {
  Durable,
  Entry,
  MachineTypes,
  PausingMachine,
  RaftOutbox,
  Replica,
} from '../../../../../core/raft/index.ts';
import { isStoredStateRef } from '../../streaming/stored-state-ref.ts';
import type { BatchEntry, Verdict } from '../batch.ts';

/** The entry of a batch that a leader of an earlier release has appended, without its outcome. */
export type EarlierEntry = BatchEntry & {
  /** Whether that leader acknowledges it only after a {@link Statement}. Releases before 0.5.0 omit it. */
  readonly logsSuccess?: boolean;
  /** The outcome that a member had stored beside its log, which the migration has moved here. */
  readonly recorded?: Verdict;
};

/** A later entry with the outcome of such batches. It also says that the batches before them have no unstated failures. */
export type Statement = Entry<MachineTypes> & {
  readonly failed?: Verdict;
  /** The positions from the first up to, but excluding, the second. */
  readonly succeeded?: readonly [from: number, to: number];
};

/** A batch in the log. */
export interface LoggedBatch {
  readonly entry: EarlierEntry;
  readonly index: number;
  readonly position: number;
}

const ignore = (): void => {};

const NO_EFFECTS: RaftOutbox<MachineTypes> = {
  send: ignore,
  save: ignore,
  setTimer: ignore,
  clearTimer: ignore,
  respond: ignore,
  note: ignore,
  halt: ignore,
};

/** Returns the batches of a log that Raft applies after a replica. It skips retries, so only Raft can count them. */
export function batchesAfter(
  { applied, machine: state, sessions }: Replica<MachineTypes>,
  durable: Durable<MachineTypes>,
  maxSessions: number,
): readonly LoggedBatch[] {
  const batches: LoggedBatch[] = [];
  const unchanged = { state, result: null };
  const counter: PausingMachine<MachineTypes> = {
    initial: state,
    apply: () => unchanged,
    applyOrPause(_state, entry, index) {
      const position = isStoredStateRef(state) ? state.$lockstepPosition + batches.length : index;
      batches.push({ entry, index, position });
      return unchanged;
    },
    query: () => null,
  };
  const process = raft({ ...RAFT_DEFAULTS, maxSessions, applyDelay: 0 }, counter);
  const started = process.start(0, { kind: 'durable', durable }, durable.incarnation, 0, NO_EFFECTS);
  const committed = {
    ...started,
    commit: lastIndex(started),
    replica: { applied, machine: state, sessions },
  };
  process.step(
    { ...committed, durable: { ...durable, removed: false } },
    { kind: 'timer', timer: APPLY },
    0,
    NO_EFFECTS,
  );
  return batches;
}

/** Returns the failures that the migration has found for a batch, or undefined. */
export function recordedFailures({ entry, position }: LoggedBatch): readonly number[] | undefined {
  return entry.recorded?.[0] === position ? entry.recorded[1] : undefined;
}
