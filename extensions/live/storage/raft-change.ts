import type { Durable, MachineTypes } from '../../../core/raft/index.ts';

type Log = Durable<MachineTypes>['log'];

/** The difference between two persistent states of a Raft member. Omitted fields are unchanged. */
export interface RaftChange {
  readonly raft?: Partial<Omit<Durable<MachineTypes>, 'log'>>;
  readonly log?: LogChange;
}

/** The difference between two versions of a Raft log. */
interface LogChange {
  readonly baseIndex: number;
  readonly baseTerm: number;
  /** The index up to which the entries are unchanged, apart from those that have been compacted. */
  readonly kept: number;
  /** The entries that follow index `kept`. */
  readonly entries: Log['entries'];
}

/**
 * Returns the difference between two persistent Raft states. States are immutable, so unchanged parts are
 * detected by identity. For the log, only the new entries are included.
 */
export function raftChange<M extends MachineTypes>(
  before: Durable<M> | undefined,
  after: Durable<M>,
): RaftChange {
  const { log, ...others } = after;
  const raft = changedParts(before, others);
  return {
    ...(raft === undefined ? {} : { raft }),
    ...(log === before?.log ? {} : { log: logChange(before?.log, log) }),
  };
}

/**
 * Applies a difference to a persistent Raft state, and returns the resulting state.
 *
 * @throws {TypeError} if the difference does not fit that state
 */
export function applyRaftChange<M extends MachineTypes>(
  before: Durable<M> | undefined,
  { raft, log }: RaftChange,
): Durable<M> {
  const image = { ...before, ...raft, log: applyLogChange(before?.log, log) };
  if (!isComplete(image)) throw new TypeError('an image lacks some of its parts');
  return image as Durable<M>;
}

/**
 * Returns the fields of `after` that are not identical to those of `before`, or undefined if there are none.
 */
export function changedParts<Part extends object>(
  before: Part | undefined,
  after: Part,
): Partial<Part> | undefined {
  const changed: Partial<Part> = {};
  let count = 0;
  for (const name of Object.keys(after) as (keyof Part)[]) {
    if (before !== undefined && before[name] === after[name]) continue;
    changed[name] = after[name];
    count += 1;
  }
  return count === 0 ? undefined : changed;
}

function logChange(before: Log | undefined, after: Log): LogChange {
  const { baseIndex, baseTerm, entries, length } = after;
  const kept = before === undefined ? baseIndex : lastCommonIndex(before, after);
  return { baseIndex, baseTerm, kept, entries: entries.slice(kept - baseIndex, length) };
}

/**
 * Returns the last index up to which both logs have the same entries, or `after.baseIndex` if they have none
 * in common.
 */
function lastCommonIndex(before: Log, after: Log): number {
  const last = Math.min(before.baseIndex + before.length, after.baseIndex + after.length);
  // Two views of the same array agree up to the end of the shorter one.
  if (before.entries === after.entries && before.baseIndex === after.baseIndex) return last;
  let index = after.baseIndex;
  while (
    index < last &&
    index >= before.baseIndex &&
    before.entries[index - before.baseIndex] === after.entries[index - after.baseIndex]
  ) {
    index += 1;
  }
  return index;
}

function applyLogChange(before: Log | undefined, change: LogChange | undefined): Log | undefined {
  if (change === undefined) return before;
  const { baseIndex, baseTerm, kept, entries: added } = change;
  if (before?.baseIndex === baseIndex && kept === baseIndex + before.length) {
    // The array is extended in place, because the previous state is no longer used. This avoids copying a
    // long log for each entry.
    const all = before.entries as Log['entries'][number][];
    all.length = before.length;
    for (const entry of added) all.push(entry);
    return { baseIndex, baseTerm, entries: all, length: all.length };
  }
  const from = baseIndex - (before?.baseIndex ?? baseIndex);
  const old = before?.entries.slice(from, from + kept - baseIndex) ?? [];
  if (old.length !== kept - baseIndex) throw new TypeError('a log lacks some of its entries');
  const entries = [...old, ...added];
  return { baseIndex, baseTerm, entries, length: entries.length };
}

function isComplete(image: object): image is Durable<MachineTypes> {
  const { incarnation, term, vote, removed, snapshot, log } = image as Durable<MachineTypes>;
  return (
    [incarnation, term, vote].every(Number.isSafeInteger) &&
    typeof removed === 'boolean' &&
    typeof snapshot === 'object' &&
    typeof log === 'object'
  );
}
