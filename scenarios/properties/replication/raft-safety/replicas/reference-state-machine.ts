import type { KeyValueCommand, Value } from '../../../../../core/key-value/index.ts';
import { NO_SESSION } from '../../../../../core/raft/index.ts';
import { missing } from '../../../../../sim/primitives/values/missing.ts';
import type { ClusterEntry, ClusterSnapshot, CommandResult, StateMachine } from '../../../cluster.ts';
import { IndexWindow } from '../logs/index-window.ts';
import { digestOfBound, digestOfRecords, ReferenceRecords, mix } from './reference-records.ts';

/** The reference state machine's record of one client session. */
interface ReferenceSession {
  readonly id: number;
  sequence: number;
  result: CommandResult | undefined;
  /** The log index of the session's last use. `id` is the index of the entry that opened it. */
  usedAt: number;
}

/** A summary of the reference state after one index: digests of the state machine and of the sessions. */
interface Checkpoint {
  readonly machine: number;
  readonly sessions: number;
  /** The entry's result. Undefined if the entry has none, or if its command was not applied. */
  readonly result: CommandResult | undefined;
  /**
   * The number of commands up to this index that were not applied, because they were retries or their session
   * had expired.
   */
  readonly suppressed: number;
}

/** The value of a key from an index onwards. */
interface KeyVersion {
  readonly index: number;
  readonly value: Value;
}

/**
 * The fields of a client session that enter the digest. Both the core's sessions and the reference's have
 * them.
 */
export interface SessionLike {
  readonly id: number;
  readonly sequence: number;
  readonly result: CommandResult | undefined;
  readonly usedAt: number;
}

/**
 * The monitor's own state machine, written independently of the core. It applies the committed log to a
 * key-value store, the status records and a session table (Raft dissertation, section 6.3). A command takes
 * effect once per session and sequence number, and a retry gets the stored result. A command of an unknown
 * session has no effect. Beyond the limit, the least recently used session is evicted.
 *
 * `store`, `records` and `sessions` hold only the newest state. Members may lag behind it, so they are
 * compared with the checkpoint of their own index. Each `apply` must add exactly one checkpoint.
 */
export class ReferenceStateMachine {
  private readonly maxSessions: number;
  readonly store: Value[] = [];
  readonly records = new ReferenceRecords();
  /** Ordered by id, as {@link digestOfSessions} requires. */
  sessions: ReferenceSession[] = [];
  private readonly checkpoints = new IndexWindow<Checkpoint>(1);
  private suppressed = 0;
  /** By key: its values with their indices, as far back as checkpoints are kept. */
  private readonly history: KeyVersion[][] = [];

  constructor(maxSessions: number) {
    this.maxSessions = maxSessions;
  }

  /** Initializes the state from the snapshot on the prepared disks. */
  begin(snapshot: ClusterSnapshot): void {
    const { store } = snapshot.machine;
    for (let key = 0; key < store.length; key += 1) this.store[key] = store[key] ?? null;
    this.records.begin(snapshot.machine);
    this.sessions = snapshot.sessions.map((session) => ({
      id: session.id,
      sequence: session.sequence,
      result: session.result,
      usedAt: session.usedAt,
    }));
    this.checkpoints.restart(snapshot.index);
    this.history.length = 0;
    for (let key = 0; key < this.store.length; key += 1) this.remember(key, snapshot.index);
    this.addCheckpoint(undefined);
  }

  /** Applies the next committed entry. */
  apply(index: number, entry: ClusterEntry): void {
    if (index !== this.checkpoints.last + 1) this.checkpoints.restart(index);
    switch (entry.kind) {
      case 'noop':
      case 'configuration':
        this.addCheckpoint(undefined);
        return;
      case 'open-session':
        if (this.sessions.length >= this.maxSessions) this.dropLeastRecentlyUsed();
        this.sessions.push({ id: index, sequence: 0, result: undefined, usedAt: index });
        this.addCheckpoint(undefined);
        return;
      case 'command':
        this.addCheckpoint(this.command(index, entry));
    }
  }

  /**
   * Returns the summary of the state after `index`, or undefined if it is not applied yet or has been
   * forgotten.
   */
  at(index: number): Checkpoint | undefined {
    return this.checkpoints.at(index);
  }

  /**
   * Returns a key's value after `index`, or undefined if that index is not applied yet or has been forgotten.
   */
  valueAt(key: number, index: number): Value | undefined {
    if (this.checkpoints.at(index) === undefined) return undefined;
    const versions = this.history[key] ?? [];
    for (let i = versions.length - 1; i >= 0; i -= 1) {
      const each = versions[i];
      if (each !== undefined && each.index <= index) return each.value;
    }
    return null;
  }

  forgetBelow(index: number): void {
    this.checkpoints.forgetBelow(index);
    // The window may keep older indices, and each of them needs its values.
    const { first } = this.checkpoints;
    for (const versions of this.history) {
      let old = 0;
      while ((versions[old + 1]?.index ?? Infinity) <= first) old += 1;
      if (old > 0) versions.splice(0, old);
    }
  }

  private command(index: number, entry: ClusterEntry & { kind: 'command' }): CommandResult | undefined {
    // A command without a session is applied every time it occurs in the log.
    if (entry.session === NO_SESSION) return this.execute(index, entry.command);
    const session = this.sessions.find((each) => each.id === entry.session);
    if (session === undefined) {
      this.suppressed += 1;
      return undefined;
    }
    if (entry.sequence <= session.sequence) {
      this.suppressed += 1;
      // A command older than the last one gets no result, so it does not count as a use of the session.
      if (entry.sequence < session.sequence) return undefined;
      session.usedAt = index;
      return session.result;
    }
    session.usedAt = index;
    session.sequence = entry.sequence;
    session.result = this.execute(index, entry.command);
    return session.result;
  }

  private execute(index: number, command: (ClusterEntry & { kind: 'command' })['command']): CommandResult {
    switch (command.kind) {
      case 'status':
        return this.records.apply(command);
      case 'bound':
        return this.records.bind(command);
      case 'put':
      case 'cas':
        return this.write(index, command);
    }
  }

  private write(index: number, command: KeyValueCommand): CommandResult {
    const previous = this.store[command.key] ?? null;
    const swapped = command.kind === 'put' || previous === command.expected;
    if (swapped) {
      while (this.store.length < command.key) this.store.push(null);
      this.store[command.key] = command.value;
      this.remember(command.key, index);
    }
    return command.kind === 'put' ? { kind: 'put', previous } : { kind: 'cas', swapped, previous };
  }

  private remember(key: number, index: number): void {
    while (this.history.length <= key) this.history.push([]);
    this.history[key]?.push({ index, value: this.store[key] ?? null });
  }

  private dropLeastRecentlyUsed(): void {
    let oldest = 0;
    for (let i = 1; i < this.sessions.length; i += 1) {
      if (
        (this.sessions[i]?.usedAt ?? missing('session')) <
        (this.sessions[oldest]?.usedAt ?? missing('session'))
      )
        oldest = i;
    }
    this.sessions.splice(oldest, 1);
  }

  private addCheckpoint(result: CommandResult | undefined): void {
    this.checkpoints.push({
      machine: (digestOfStore(this.store) + this.records.digest()) | 0,
      sessions: digestOfSessions(this.sessions),
      result,
      suppressed: this.suppressed,
    });
  }
}

/**
 * Returns a 32-bit digest of a replicated state machine. For equal states, it must equal the `machine` digest
 * that `addCheckpoint` computes.
 */
export function digestOfMachine({ store, status, audited, audit, bound }: StateMachine): number {
  const digest = (digestOfStore(store) + digestOfBound(bound)) | 0;
  return audited === 0 ? digest : (digest + digestOfRecords(status, audited, audit.at(-1))) | 0;
}

/**
 * Returns a 32-bit digest of a key-value store, ignoring keys that were never written. It is a sum of
 * independent terms for speed, because it is computed whenever a member applies entries.
 */
function digestOfStore(values: readonly Value[]): number {
  let digest = 0x2f0b4c47;
  for (let key = 0; key < values.length; key += 1) {
    const value = values[key];
    if (value !== null && value !== undefined) digest = (digest + mix(key + 1, value)) | 0;
  }
  return digest;
}

/** Returns a 32-bit digest of the sessions, which must be ordered by id. */
export function digestOfSessions(sessions: readonly SessionLike[]): number {
  let digest = 0x51ed270b;
  for (let i = 0; i < sessions.length; i += 1) {
    const session = sessions[i];
    if (session === undefined) continue;
    digest = mix(mix(mix(digest, session.id), session.sequence), session.usedAt);
    const result = session.result;
    if (result === undefined) continue;
    if (result.kind === 'status' || result.kind === 'bound') {
      digest = mix(digest, result.changed ? 4 : 5);
      continue;
    }
    digest = mix(digest, result.kind === 'put' ? 1 : result.swapped ? 2 : 3);
    digest = mix(digest, result.previous ?? -1);
  }
  return digest;
}

/** Returns whether two command results are equal. */
export function sameResult(a: CommandResult | undefined, b: CommandResult | undefined): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined) return false;
  switch (a.kind) {
    case 'put':
      return b.kind === 'put' && a.previous === b.previous;
    case 'cas':
      return b.kind === 'cas' && a.swapped === b.swapped && a.previous === b.previous;
    case 'status':
      return b.kind === 'status' && a.changed === b.changed;
    case 'bound':
      return b.kind === 'bound' && a.changed === b.changed;
  }
}
