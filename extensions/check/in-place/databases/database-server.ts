import type { Protocol, Unit } from '../../../programs/api/calls.ts';
import type { Store } from '../../experiments/state/store.ts';
import { DISPOSABLE_ADVICE } from '../../agent/messages/messages.ts';
import type { Address, DatabaseKind } from '../../agent/messages/messages.ts';
import type { CopyNames } from './copy-names.ts';
import type { DataGuard } from './data-guard.ts';
import type { Substitute } from './outside-effects.ts';
import type { Peer } from './peer.ts';

/** A copy is read as a whole, so a larger database is refused. */
export const MAX_DATABASE_BYTES = 256 * 2 ** 20;

/** An error that stops the check because continuing would put the user's data at risk. The message names the cause. */
export class Refusal extends Error {
  /** Advice for the user, in whole sentences. */
  readonly notes: readonly string[];

  constructor(message: string, notes: readonly string[] = []) {
    super(message);
    this.notes = notes;
  }
}

/** A refusal that concerns only copies, so that `--disposable` avoids it. */
export class CopyRefusal extends Refusal {
  constructor(message: string, notes: readonly string[] = []) {
    super(message, [...notes, DISPOSABLE_ADVICE]);
  }
}

/** The refusal of a statement or a command that could change an original. */
export function beyondCopy(what: string): CopyRefusal {
  return new CopyRefusal(`the tests use ${what}, which would reach beyond the copy`);
}

/** The refusal of a database that is larger than {@link MAX_DATABASE_BYTES}. */
export function tooLarge(database: string, bytes: number): Refusal {
  const megabytes = (count: number): string => `${Math.round(count / 2 ** 20)} MB`;
  return new Refusal(
    `the database ${database} has ${megabytes(bytes)}, and at most ${megabytes(MAX_DATABASE_BYTES)} can be compared`,
    ['Point the tests to a database that holds only test data.'],
  );
}

/** A database that the tests may change: a copy, or with `--disposable` the original itself. */
export interface DatabaseCopy {
  readonly kind: DatabaseKind;
  /** The key of this copy in snapshots. */
  readonly key: string;
  readonly store: Store;
  /**
   * Saves the state that a store does not restore, such as sequences and expiry times. Returns a function that restores
   * it.
   */
  saveCounters(): Promise<() => Promise<void>>;
  /** Whether a statement in this copy is waiting for a lock. */
  hasLockWait(): Promise<boolean>;
  /** Closes the store's connection. The next use opens another one. */
  disconnect(): void;
}

/** The processes that share a set of copies. */
export interface CopyOwner {
  /** The owner from whose copies this owner's copies are made, or null if they are made from the originals. */
  readonly parent: CopyOwner | null;
  /** Runs slow work while the test runner's clocks are paused. */
  hideTime<T>(work: () => Promise<T>): Promise<T>;
  /** Adds a note about a limitation of the check to the report. */
  note(text: string): void;
  /** Stops the run because of a {@link Refusal}. */
  failed(error: unknown): void;
}

/** A connection of the tests that is about to be redirected. */
export interface Client {
  readonly peer: Peer;
  /** The address to which the client tried to connect. */
  readonly address: Address;
  readonly owner: CopyOwner;
  /** Registers the connection as a user of a copy. It must be awaited before the connection first uses that copy. */
  use(copy: DatabaseCopy): Promise<void>;
}

/** A connection that has logged in to a copy. */
export interface Redirection {
  readonly server: Peer;
  /** Parses the traffic of the connection after the login. */
  readonly protocol: Protocol;
  /**
   * Changes a unit of the protocol so that it cannot reach an original.
   *
   * @throws {Refusal} if that is impossible
   */
  rewrite(unit: Buffer): Promise<Buffer>;
  /** Returns what replaces a unit of an experiment that would act outside its database, or null for any other. It precedes `rewrite`. */
  confine(unit: Unit): Substitute | null;
  /** Regroups the server's data, for a protocol that needs whole replies. */
  regroup?(data: Buffer): readonly Buffer[];
}

/** The settings and the services that a server gets from its run. */
export interface ServerContext {
  readonly names: CopyNames;
  readonly guard: DataGuard;
  /** Whether the tests use the originals. Then no unit is changed, and none is refused. */
  readonly isDisposable: boolean;
}

/** One of the user's database servers, with the copies that this run has made on it. */
export interface DatabaseAdapter {
  /**
   * Logs a client in to the copy of its database. Returns null if the connection has been dealt with otherwise.
   *
   * @throws {Refusal} if the database cannot be copied
   */
  accept(client: Client): Promise<Redirection | null>;
  /** Waits for the copies that are being made. */
  settled(): Promise<void>;
  /** Removes this run's copies, and closes Lockstep's own connections. */
  removeCopies(): Promise<void>;
}

/** The copies on one server, by their owner and by the name of their original. Each is made once, on first use. */
export class CopyTable<Copy> {
  private readonly made = new Map<CopyOwner, Map<string, Copy>>();
  private readonly making = new Map<CopyOwner, Map<string, Promise<Copy>>>();

  get all(): readonly Copy[] {
    return [...this.made.values()].flatMap((copies) => [...copies.values()]);
  }

  /** Returns the existing copies of an owner, by the names of their originals. */
  of(owner: CopyOwner): ReadonlyMap<string, Copy> {
    return this.made.get(owner) ?? new Map();
  }

  /** Returns the name of the original database for the owner's copy that matches. */
  originalOf(owner: CopyOwner, matches: (copy: Copy) => boolean): string | undefined {
    return [...this.of(owner)].find(([, copy]) => matches(copy))?.[0];
  }

  /** Whether an owner has a copy, or would get it from its parent. */
  has(owner: CopyOwner, name: string): boolean {
    return this.of(owner).has(name) || (owner.parent !== null && this.has(owner.parent, name));
  }

  /**
   * Returns an owner's copy of a database, and calls `make` if there is none yet or the last attempt has failed. `make`
   * receives the parent's copy as the source, if there is one.
   */
  get(owner: CopyOwner, name: string, make: (source: Copy | undefined) => Promise<Copy>): Promise<Copy> {
    const making = this.making.get(owner) ?? new Map<string, Promise<Copy>>();
    const start = async (): Promise<Copy> => {
      try {
        const copy = await owner.hideTime(() =>
          make(owner.parent === null ? undefined : this.of(owner.parent).get(name)),
        );
        this.made.set(owner, new Map([...this.of(owner), [name, copy]]));
        return copy;
      } catch (error) {
        making.delete(name);
        throw error;
      }
    };
    const copy = making.get(name) ?? start();
    this.making.set(owner, making.set(name, copy));
    return copy;
  }

  /** Waits for the copies that are being made. */
  async settled(): Promise<void> {
    await Promise.allSettled([...this.making.values()].flatMap((copies) => [...copies.values()]));
  }
}
