import type { Replicated } from '../../../../../core/controller/index.ts';
import { NO_SESSION } from '../../../../../core/raft/index.ts';
import type { Sessions } from '../../../../../core/raft/index.ts';
import type { ClusterEntry, ClusterSnapshot, CommandResult, StateMachine } from '../../../cluster.ts';
import { IndexWindow } from '../logs/index-window.ts';

/** The state after one index of the committed log. */
export interface Checkpoint {
  /** Of its audit records, only the latest is kept. */
  readonly machine: StateMachine;
  /** Ordered by id, which is the index of the entry that opened the session. */
  readonly sessions: Sessions<Replicated>;
  /** The entry's result. Undefined if the entry has none, or if its command was not applied. */
  readonly result: CommandResult | undefined;
  /** The number of commands so far that were not applied, because they were retries or their session had expired. */
  readonly suppressed: number;
}

/**
 * The monitor's own state machine, written independently of the core. It applies the committed log to a
 * key-value store, the status records and a session table (Raft dissertation, section 6.3). A command takes
 * effect once per session and sequence number, and a retry gets the stored result. A command of an unknown
 * session has no effect. Beyond the limit, the least recently used session is evicted.
 *
 * Members may lag, so each is compared with the checkpoint of its own index.
 */
export class ReferenceStateMachine {
  private readonly maxSessions: number;
  private readonly checkpoints = new IndexWindow<Checkpoint>(1);
  private latest: Checkpoint = {
    machine: { store: [], status: [], audit: [], audited: 0, bound: [] },
    sessions: [],
    result: undefined,
    suppressed: 0,
  };

  constructor(maxSessions: number) {
    this.maxSessions = maxSessions;
  }

  /** Initializes the state from the snapshot on the prepared disks. */
  begin({ index, machine, sessions }: ClusterSnapshot): void {
    // These are copies, or a change that the core makes in place would change the reference too.
    const copy = <T>(list: readonly T[]): readonly T[] =>
      list.map((each) => (isObject(each) ? { ...each } : each));
    const { store, status, bound } = machine;
    const own = { ...machine, store: copy(store), status: copy(status), bound: copy(bound) };
    this.add(index, { machine: own, sessions: copy(sessions), result: undefined, suppressed: 0 });
  }

  /** Applies the next committed entry. */
  apply(index: number, entry: ClusterEntry): void {
    this.add(index, this.next({ ...this.latest, result: undefined }, index, entry));
  }

  /** Returns the state after `index`, or undefined if it is not applied yet or has been forgotten. */
  at(index: number): Checkpoint | undefined {
    return this.checkpoints.at(index);
  }

  forgetBelow(index: number): void {
    this.checkpoints.forgetBelow(index);
  }

  private add(index: number, checkpoint: Checkpoint): void {
    if (index !== this.checkpoints.last + 1) this.checkpoints.restart(index);
    this.checkpoints.push(checkpoint);
    this.latest = checkpoint;
  }

  private next(state: Checkpoint, index: number, entry: ClusterEntry): Checkpoint {
    const { machine, sessions } = state;
    if (entry.kind === 'open-session') {
      const isFull = sessions.length >= this.maxSessions;
      const evicted = isFull ? sessions.reduce((a, b) => (b.usedAt < a.usedAt ? b : a)) : undefined;
      const opened = { id: index, sequence: 0, result: undefined, usedAt: index };
      return { ...state, sessions: [...sessions.filter((each) => each !== evicted), opened] };
    }
    if (entry.kind !== 'command') return state;
    // A command without a session is applied every time it occurs in the log.
    if (entry.session === NO_SESSION) return { ...state, ...execute(machine, entry.command) };
    const { session: id, sequence } = entry;
    const session = sessions.find((each) => each.id === id);
    const skipped = { ...state, suppressed: state.suppressed + 1 };
    // A command older than the last one gets no result, so it does not count as a use of the session.
    if (session === undefined || sequence < session.sequence) return skipped;
    const isRetry = sequence === session.sequence;
    const after = isRetry
      ? { ...skipped, result: session.result }
      : { ...state, ...execute(machine, entry.command) };
    const used = { id, sequence, result: after.result, usedAt: index };
    return { ...after, sessions: sessions.with(sessions.indexOf(session), used) };
  }
}

/** Applies a command. One that repeats the current status or binding changes nothing. */
function execute(
  machine: StateMachine,
  command: Replicated['Command'],
): Pick<Checkpoint, 'machine' | 'result'> {
  if (command.kind === 'put' || command.kind === 'cas') {
    const previous = machine.store[command.key] ?? null;
    const swapped = command.kind === 'put' || previous === command.expected;
    const store = swapped ? replaced(machine.store, command.key, command.value) : machine.store;
    const result: CommandResult =
      command.kind === 'put' ? { kind: 'put', previous } : { kind: 'cas', swapped, previous };
    return { machine: { ...machine, store }, result };
  }
  const { kind, node, incarnation } = command;
  if (kind === 'bound') {
    const { address } = command;
    const changed =
      machine.bound[node]?.incarnation !== incarnation || machine.bound[node].address !== address;
    const bound = replaced(machine.bound, node, { incarnation, address });
    return { machine: { ...machine, bound }, result: { kind, changed } };
  }
  const { online, cause, evidenceAge } = command;
  const known = machine.status[node];
  const before = known?.incarnation === incarnation ? (known.online ? 'online' : 'offline') : 'unknown';
  const after = online ? 'online' : 'offline';
  if (before === after) return { machine, result: { kind, changed: false } };
  const status = replaced(machine.status, node, { online, incarnation });
  const audited = machine.audited + 1;
  const audit = [{ number: audited, node, before, after, cause, evidenceAge }] as const;
  return { machine: { ...machine, status, audited, audit }, result: { kind, changed: true } };
}

/** Returns a copy of a list with a value at an index, which may be beyond its end. */
function replaced<T>(list: readonly T[], index: number, value: T): readonly T[] {
  const copy = [...list];
  copy[index] = value;
  return copy;
}

/** Returns whether two state machines are equal, apart from the audit records before the latest. */
export function sameMachine(expected: StateMachine, seen: StateMachine): boolean {
  if (expected.audited !== seen.audited || !agrees(expected.audit.at(-1), seen.audit.at(-1))) return false;
  return (
    agrees(expected.store, seen.store) &&
    agrees(expected.status, seen.status) &&
    agrees(expected.bound, seen.bound)
  );
}

/**
 * Returns whether a value of the core equals that of the reference, apart from fields that the reference lacks. Null,
 * undefined and the end of a list all stand for a value that was never written.
 */
export function agrees(expected: unknown, seen: unknown): boolean {
  if (expected === seen) return true;
  if (!isObject(expected) || !isObject(seen)) return (expected ?? null) === (seen ?? null);
  if (!Array.isArray(expected)) return Object.keys(expected).every((key) => agrees(expected[key], seen[key]));
  const length = Math.max(expected.length, Number(seen['length']));
  for (let i = 0; i < length; i += 1) if (!agrees(expected[i], seen[i])) return false;
  return true;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
