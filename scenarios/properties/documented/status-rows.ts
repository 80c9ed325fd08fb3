import type { Micros } from '../../../sim/index.ts';
import { expectedStatusOf } from './expected-status.ts';
import type { ExpectedStatus } from './expected-status.ts';
import { rowOf } from './list-rows.ts';
import { Memberships } from './memberships.ts';
import type { Connection, Observation, Responses } from './observation.ts';
import { Reachability, runs } from './reachability.ts';

/** An expected status with the true time and the event from which its limit counts. The object is replaced whenever that restarts. */
export interface Expected extends ExpectedStatus {
  readonly since: Micros;
  readonly sinceEvent: number | undefined;
  readonly limit: Micros;
}

/** A period in which one row of a running controller's list, and what is expected of it, stay the same. */
export interface StatusRow {
  readonly observer: number;
  readonly subject: number;
  /** The true time and the event with which the period began. */
  readonly from: Micros;
  readonly event: number | undefined;
  /** The row's status, and the controller's own observation. */
  readonly online: boolean;
  readonly local: boolean;
  readonly expected: Expected | undefined;
  /** Whether the subject is reachable from the observer, and the true time since which that has been so. */
  readonly reach: Reach;
}

/** Whether a member is reachable, and since when. */
export interface Reach {
  readonly isReachable: boolean;
  readonly since: Micros;
}

/** The events of {@link StatusRows}. They follow all other events of their instant. */
interface RowListener {
  onBegin?(row: StatusRow): void;
  /** The period has ended, with an event or with the run. */
  onEnd?(row: StatusRow, event?: number): void;
  /** A fault, a recovery, an election or a change of members has happened. */
  onDisturbance?(): void;
}

/** What is known of one observer and one subject. */
interface Pair {
  reach: Reach;
  connection?: Connection;
  expected?: Expected | undefined;
  row?: StatusRow | undefined;
  /** The event of this instant that has changed the listed status, or else the expected one. */
  changedIn?: number | undefined;
}

const instances = new WeakMap<Observation, StatusRows>();

/** Follows each row of each controller's list, together with the status that is expected of it. */
export class StatusRows {
  readonly reachability: Reachability;
  /** The true time of the last election, or change of a lease, a disk or the members in a list. */
  membersChangedAt: Micros = 0;
  private readonly world: Observation;
  private readonly members: Memberships;
  private readonly listeners: RowListener[] = [];
  /** By observer and subject. */
  private readonly pairs: Pair[][];
  /** The changes of this instant that the rows do not reflect yet. */
  private readonly changedLists = new Set<number>();
  private readonly disturbances = new Set<number | undefined>();

  private constructor(world: Observation) {
    this.world = world;
    this.members = new Memberships(world);
    this.reachability = new Reachability(world);
    const unreachable = { isReachable: false, since: 0 };
    this.pairs = world.controllers.map(() => world.controllers.map(() => ({ reach: unreachable })));
    world.listen({
      // A node can echo a heartbeat and stop within one instant, so the links are read at each change.
      onConditions: () => {
        this.reachability.refresh();
        this.onDisturbance();
      },
      onDisk: () => {
        this.reachability.refresh();
        this.onMembersChanged();
      },
      onStop: (node) => this.onListChanged(node),
      onLog: (_node, { kind }) => {
        if (kind === 'leadership-gained') this.onMembersChanged();
      },
      onResponses: (node, before) => {
        for (const [subject, pair] of (this.pairs[node] ?? []).entries())
          if (rowOf(before, subject)?.online !== rowOf(world.responses(node), subject)?.online)
            pair.changedIn = world.currentEvent;
        if (hasSameRoleAndMembers(before, world.responses(node))) this.onListChanged(node);
        else this.onMembersChanged();
      },
      onEnd: () => {
        this.refresh();
        for (const pair of this.pairs.flat()) this.replaceRow(pair, undefined);
      },
    });
  }

  /** Returns the shared instance of a run. */
  static of(world: Observation): StatusRows {
    const known = instances.get(world) ?? new StatusRows(world);
    instances.set(world, known);
    return known;
  }

  listen(listener: RowListener): void {
    this.listeners.push(listener);
  }

  /** Returns what an observer must show for a subject, as of the last refresh. */
  expected(observer: number, subject: number): Expected | undefined {
    return this.pairs[observer]?.[subject]?.expected;
  }

  /** Returns a row as it is now, or undefined if no operator can see it. Call it only after all events of an instant. */
  current(observer: number, subject: number): StatusRow | undefined {
    this.refresh();
    return this.pairs[observer]?.[subject]?.row;
  }

  /** Takes in the changes of this instant. */
  refresh(): void {
    const isDisturbed = this.disturbances.size > 0;
    if (!isDisturbed && this.changedLists.size === 0) return;
    const observers = isDisturbed ? this.world.controllers : [...this.changedLists];
    if (isDisturbed) this.renewExpectations();
    this.disturbances.clear();
    this.changedLists.clear();
    for (const observer of observers) this.readList(observer);
    if (isDisturbed) for (const listener of this.listeners) listener.onDisturbance?.();
  }

  private onMembersChanged(): void {
    this.membersChangedAt = this.world.now;
    this.onDisturbance();
  }

  private onDisturbance(): void {
    this.refreshSoon();
    this.disturbances.add(this.world.currentEvent);
  }

  private onListChanged(node: number): void {
    this.refreshSoon();
    this.changedLists.add(node);
  }

  private refreshSoon(): void {
    if (this.disturbances.size + this.changedLists.size === 0)
      this.world.at(this.world.now, () => this.refresh());
  }

  private renewExpectations(): void {
    const { world } = this;
    const since = world.now;
    const wasReset = world.controllers.map((node) => this.readConnections(node));
    const partitions = world.controllers.map((node) => this.reachability.partitionOf(node));
    for (const [observer, pairs] of this.pairs.entries()) {
      const partition = partitions[observer] ?? [];
      for (const [subject, pair] of pairs.entries()) {
        const isReachable = partition.includes(subject);
        if (pair.reach.isReachable !== isReachable) pair.reach = { isReachable, since };
        const next = expectedStatusOf(world, this.members, observer, subject, partitions);
        const restarts = next?.rule === 3 || (next?.rule === 2 && wasReset[subject] === true);
        if (!restarts && next?.rule === pair.expected?.rule) continue;
        const limit = next?.rule === 3 ? world.limits.partialPartition : world.limits.change;
        const sinceEvent = this.disturbanceOf(pair);
        pair.expected = next && { ...next, since, sinceEvent, limit };
        pair.changedIn ??= sinceEvent;
      }
    }
  }

  /** Returns the event of this instant that has changed a pair's own connection, or else the only disturbance. */
  private disturbanceOf({ connection }: Pair): number | undefined {
    if (this.disturbances.has(connection?.event)) return connection?.event;
    return this.disturbances.size === 1 ? [...this.disturbances][0] : undefined;
  }

  /** Returns whether a connection of the node has broken and come back within this instant, by a reset or a restart. */
  private readConnections(node: number): boolean {
    let wasReset = false;
    for (const [peer, pair] of (this.pairs[node] ?? []).entries()) {
      const before = pair.connection;
      const now = this.world.connection(node, peer);
      wasReset ||= now !== before && now.condition === 'works' && before?.condition === 'works';
      pair.connection = now;
    }
    return wasReset;
  }

  private readList(observer: number): void {
    const { world } = this;
    const responses = runs(world, observer) ? world.responses(observer) : undefined;
    for (const [subject, pair] of (this.pairs[observer] ?? []).entries()) {
      const listed = rowOf(responses, subject);
      const { row, expected, reach, changedIn: event } = pair;
      pair.changedIn = undefined;
      const isSame = row?.online === listed?.online && row?.local === listed?.local;
      if (isSame && (row === undefined || (row.expected === expected && row.reach === reach))) continue;
      const shown = listed && { online: listed.online, local: listed.local };
      this.replaceRow(
        pair,
        shown && { observer, subject, from: world.now, event, ...shown, expected, reach },
        event,
      );
    }
  }

  private replaceRow(pair: Pair, row: StatusRow | undefined, event?: number): void {
    const before = pair.row;
    pair.row = row;
    if (before !== undefined) for (const listener of this.listeners) listener.onEnd?.(before, event);
    if (row !== undefined) for (const listener of this.listeners) listener.onBegin?.(row);
  }
}

function hasSameRoleAndMembers(a: Responses | undefined, b: Responses | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  if (a.holdsLease !== b.holdsLease || a.isMember !== b.isMember || a.list.length !== b.list.length)
    return false;
  return a.list.every(({ id, incarnation }) => rowOf(b, id)?.incarnation === incarnation);
}
