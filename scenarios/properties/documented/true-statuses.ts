import type { Micros } from '../../../sim/index.ts';
import type { ClusterData, Condition, LogLine, Observation, Responses } from './observation.ts';

/**
 * The status that an observer's list must show for a subject. The subject is online if it runs as the listed
 * incarnation, and can exchange messages with the reference. The object is replaced whenever its 3 s restart.
 */
export interface TrueStatus {
  readonly observer: number;
  readonly subject: number;
  /**
   * Undefined if both statuses are acceptable: the observer does not work, a connection that matters is degraded, or
   * the nodes involved do not list each other as members yet, or any more.
   */
  readonly online: boolean | undefined;
  /** The leader if the observer is connected to it, and otherwise the observer. */
  readonly reference: number;
  /** The true time since which all of that has been constant. It is in the future while a link is held up. */
  readonly since: Micros;
  /** The time by which `since` is later because a link that had stayed slow has just broken. Usually 0. */
  readonly postponedBy: Micros;
}

/** The events of {@link TrueStatuses}. */
interface StatusListener {
  onTruth?(truth: TrueStatus, previous: TrueStatus | undefined): void;
  /** All calls of `onTruth` for one change have been made. */
  onRefreshed?(): void;
  /** The observer's list shows another status for the subject. */
  onListed?(truth: TrueStatus): void;
}

/** No timeout is longer, unless a link stays slow. So a view in an older heartbeat is ignored when it arrives. */
const MAX_VIEW_AGE: Micros = 3_000_000;

const instances = new WeakMap<Observation, TrueStatuses>();

/** Derives the true status of each row of each controller's list. */
export class TrueStatuses {
  private readonly world: Observation;
  private readonly listeners: StatusListener[] = [];
  /** By observer and subject. */
  private readonly truths: (TrueStatus | undefined)[][];
  /** By node: whether it has reported to be a member with its current disk. */
  private readonly hasBeenMember: boolean[] = [];
  /** By node: the members of the configuration that it has last logged as uncommitted, or null after a restart. */
  private readonly proposed = new Map<number, readonly { readonly incarnation: number }[] | null>();
  /**
   * The nodes that have logged an election win, and have not held a lease since. They send their view as soon as a
   * majority has responded, so the 3 s count from the election. A transfer of leadership ends that, because it gives up a
   * lease that may have been too brief to be observed.
   */
  private readonly elected = new Set<number>();
  /** The nodes whose view of the statuses may be in use, each with the true time until which it has led, or Infinity. */
  private readonly ledUntil = new Map<number, Micros>();
  /** By observer: the current and recent leaders whose connection to it broke while they ran. */
  private readonly cutOffLeaders: Set<number>[];

  private constructor(world: Observation) {
    this.world = world;
    this.truths = world.controllers.map(() => []);
    this.cutOffLeaders = world.controllers.map(() => new Set());
    world.listen({
      onResponses: (node, before) => this.onResponses(node, before),
      onConditions: () => this.refresh(),
      onLog: (node, line) => this.onLog(node, line),
      onStop: (node) => {
        this.proposed.set(node, null);
        if (this.elected.delete(node)) this.refresh();
      },
      onDisk: (node) => {
        this.hasBeenMember[node] = false;
        this.refresh();
      },
    });
  }

  /** Returns the shared instance of a run. */
  static of(world: Observation): TrueStatuses {
    const known = instances.get(world) ?? new TrueStatuses(world);
    instances.set(world, known);
    return known;
  }

  listen(listener: StatusListener): void {
    this.listeners.push(listener);
  }

  of(observer: number, subject: number): TrueStatus | undefined {
    return this.truths[observer]?.[subject];
  }

  /** Returns the status that the observer's list shows for the subject, or undefined without such a row. */
  listed({ observer, subject }: TrueStatus): boolean | undefined {
    return rowOf(this.world.responses(observer), subject)?.online;
  }

  private onLog(node: number, line: LogLine): void {
    if (line.kind === 'configuration' && !line.committed) this.proposed.set(node, line.configuration.members);
    else if (line.kind === 'leadership-gained') this.elected.add(node);
    else if (line.kind === 'leadership-lost' || line.kind === 'transfer-started') this.elected.delete(node);
    else return;
    this.refresh();
  }

  private onResponses(node: number, before: Responses | undefined): void {
    const now = this.world.responses(node);
    if (now?.isMember === true) this.hasBeenMember[node] = true;
    if (!hasSameRoleAndMembers(before, now)) this.refresh();
    for (const { id, online } of now?.list ?? []) {
      const truth = this.of(node, id);
      if (truth === undefined || rowOf(before, id)?.online === online) continue;
      for (const listener of this.listeners) listener.onListed?.(truth);
    }
  }

  private refresh(): void {
    const { world } = this;
    const holdsLease = (node: number): boolean => world.responses(node)?.holdsLease === true;
    for (const node of this.elected) if (holdsLease(node)) this.elected.delete(node);
    const majorities = world.controllers.map((node): Condition => {
      if (this.elected.has(node)) return connectionToMajority(world, node);
      return holdsLease(node) ? 'works' : 'broken';
    });
    const leaders = world.controllers.filter((node) => majorities[node] !== 'broken');
    for (const [node, until] of this.ledUntil) this.ledUntil.set(node, Math.min(until, world.now));
    for (const node of leaders) this.ledUntil.set(node, Infinity);
    let hasChanged = false;
    for (const observer of world.controllers) {
      const own = leaders.filter((node) => world.disk(node)?.cluster === world.disk(observer)?.cluster);
      const reached = own.filter((node) => world.connection(observer, node).condition !== 'broken');
      const reference = reached[0] ?? observer;
      const isClear =
        reached.length <= 1 &&
        reached.every((node) => node === observer || majorities[node] === 'works') &&
        world.connection(observer, reference).condition === 'works' &&
        this.lists(observer, observer) &&
        this.lists(reference, observer);
      // An observer uses a leader's view for a while after it has lost contact, so each leader's link matters.
      const changes = [observer, ...own].map((node) => world.connection(observer, node).since);
      const changedAt = Math.max(...changes, this.regainsRecentLeader(observer) ? world.now : 0);
      for (const subject of world.controllers) {
        const reach = isClear ? this.reach(observer, reference, subject) : 'degraded';
        const online = reach === 'degraded' ? undefined : reach === 'works';
        if (this.update({ observer, subject, online, reference, since: changedAt })) hasChanged = true;
      }
    }
    if (hasChanged) for (const listener of this.listeners) listener.onRefreshed?.();
  }

  /**
   * Follows an observer's links to the recent leaders of its cluster. Returns whether one has just come back, and so may
   * deliver a view that it has held up.
   */
  private regainsRecentLeader(observer: number): boolean {
    const { world } = this;
    const cutOff = this.cutOffLeaders[observer];
    let isBack = false;
    for (const [node, until] of this.ledUntil) {
      const wasCutOff = cutOff?.delete(node) === true;
      if (world.now >= until + MAX_VIEW_AGE || world.disk(node)?.cluster !== world.disk(observer)?.cluster)
        continue;
      if (world.connection(observer, node).condition !== 'broken') isBack ||= wasCutOff && until < Infinity;
      else if (wasCutOff || world.connection(node, node).condition !== 'broken') cutOff?.add(node);
    }
    return isBack;
  }

  /** Returns the condition between the reference and the member that the observer's row names. */
  private reach(observer: number, reference: number, subject: number): Condition {
    const { world } = this;
    const incarnation = rowOf(world.responses(observer), subject)?.incarnation;
    if (incarnation === undefined || rowOf(world.responses(reference), subject)?.incarnation !== incarnation)
      return 'degraded';
    const data = world.disk(subject);
    const { condition } = world.connection(reference, subject);
    // An initial member that has not learned of the bootstrap yet is blank, but may respond.
    if (data === null && world.incarnation(subject) === incarnation && condition !== 'broken')
      return 'degraded';
    // A row shows the committed member, but the heartbeats of its successor count as soon as that is in the log.
    if (
      data !== null &&
      data.incarnation !== incarnation &&
      [observer, reference].some((node) => this.mayKnow(node, data))
    )
      return 'degraded';
    // A node that has lost its disk, or has joined again, is not the listed member.
    if (data?.incarnation !== incarnation || data.cluster !== world.disk(observer)?.cluster) return 'broken';
    if (this.hasBeenMember[subject] === true && world.responses(subject)?.isMember === false)
      return 'degraded';
    // A controller sends no heartbeats to non-members, except to its leader.
    const isUnknown = world.responses(subject) !== undefined && !this.lists(subject, observer);
    const hasLeader = reference !== observer || world.responses(observer)?.holdsLease === true;
    return isUnknown && condition === 'works' && !hasLeader ? 'degraded' : condition;
  }

  /** Replaces a true status if it or one of its connections has changed, and returns whether it did. */
  private update(next: Omit<TrueStatus, 'postponedBy'>): boolean {
    const { world } = this;
    const { observer, subject, online, reference } = next;
    const previous = this.of(observer, subject);
    const isSame = previous !== undefined && previous.online === online && previous.reference === reference;
    if (isSame && online === undefined) return false;
    const from = isSame
      ? previous.since - previous.postponedBy
      : Math.max(world.inTimeFrom(observer, reference), world.inTimeFrom(reference, subject));
    const changedAt = Math.max(from, next.since, world.connection(reference, subject).since);
    if (isSame && changedAt === from) return false;
    let since = changedAt;
    for (const peer of [subject, ...this.ledUntil.keys()])
      since = Math.max(since, world.extendedUntil(observer, peer), world.extendedUntil(reference, peer));
    const truth = { observer, subject, online, reference, since, postponedBy: since - changedAt };
    (this.truths[observer] ?? [])[subject] = truth;
    for (const listener of this.listeners) listener.onTruth?.(truth, previous);
    return true;
  }

  /** Returns whether a node's log may contain the member that has this data. After a restart, that is unknown. */
  private mayKnow(node: number, { cluster, incarnation }: ClusterData): boolean {
    const members = this.proposed.get(node);
    const isInLog =
      members === null || members?.some((member) => member.incarnation === incarnation) === true;
    return isInLog && this.world.disk(node)?.cluster === cluster;
  }

  /** Returns whether a controller lists a node as the incarnation that is on that node's disk. */
  private lists(controller: number, node: number): boolean {
    return isListedAs(this.world.responses(controller), node, this.world.disk(node));
  }
}

/** Returns the row of a node in a controller's list, if it has one. */
export function rowOf(responses: Responses | undefined, node: number): Responses['list'][number] | undefined {
  return responses?.list.find(({ id }) => id === node);
}

/** Returns whether a controller's list has a node as the member that has this data. */
export function isListedAs(
  responses: Responses | undefined,
  node: number,
  data: ClusterData | null,
): boolean {
  return data !== null && rowOf(responses, node)?.incarnation === data.incarnation;
}

/** Formats a status as `online` or `offline`. */
export function formatStatus(online: boolean): string {
  return online ? 'online' : 'offline';
}

/** Returns the best condition under which a node reaches a majority of the voters that it lists. */
function connectionToMajority(world: Observation, node: number): Condition {
  const voters = world.responses(node)?.list.filter(({ isVoter }) => isVoter) ?? [];
  const conditions = voters.map(({ id, incarnation }) => {
    const { condition } = world.connection(node, id);
    // A node with another disk does not respond, unless the log already has it as the listed voter's successor.
    return condition === 'works' && world.disk(id)?.incarnation !== incarnation ? 'degraded' : condition;
  });
  const count = (condition: Condition): number => conditions.filter((each) => each === condition).length;
  if (2 * count('works') > voters.length) return 'works';
  return 2 * count('broken') < voters.length ? 'degraded' : 'broken';
}

function hasSameRoleAndMembers(a: Responses | undefined, b: Responses | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  if (a.holdsLease !== b.holdsLease || a.isMember !== b.isMember || a.list.length !== b.list.length)
    return false;
  return a.list.every(({ id, incarnation }) => rowOf(b, id)?.incarnation === incarnation);
}
