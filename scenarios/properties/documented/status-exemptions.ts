import { defineExcuse } from '../../../sim/index.ts';
import type { Excuse, Micros } from '../../../sim/index.ts';
import type { Observation } from './observation.ts';
import { clockLossOf, runs } from './reachability.ts';
import type { Stall } from './reachability.ts';
import type { Expected, StatusRow, StatusRows } from './status-rows.ts';

// Exemption a of converges-in-3s.
/** A proof of life can pass between two cuts, so the time counts from the newer one. */
export const NEWER_CUT = defineExcuse({ effect: 'exempt', cause: 'after one cut had replaced another' });
// Exemption b.
/** A controller's timeout follows the real delays of a link, so it notices a crash behind a slow one later. */
export const SLOW_LINK = defineExcuse({ effect: 'exempt', cause: 'behind a link that stayed slow' });
// Exemption c.
/** Heartbeats have had to wait behind earlier messages on their link. */
export const HELD_UP = defineExcuse({ effect: 'exempt', cause: 'behind messages that held up a link' });
// Exemption d.
/** A controller cannot count the time that its clock has lost, as when its machine was suspended. */
export const SUSPENDED = defineExcuse({ effect: 'exempt', cause: 'after a clock had fallen behind' });
// Exemption e.
/** A controller that waits for its disk answers no request, so nobody sees its stale list. */
export const BUSY = defineExcuse({ effect: 'exempt', cause: 'on a controller that could not respond' });

/** An exemption, and the true time from which it lets the limit count. */
export interface Postponement {
  readonly excuse: Excuse;
  readonly until: Micros;
}

/** The number of heartbeats after which an older delay has left the moving average. */
const AVERAGED_HEARTBEATS = 32;

/** The most by which one round trip counts as exceeding that average. */
const MAX_OUTLIER: Micros = 2_000_000;

/** Finds exemptions a to d for a row. Only the observer, and the recent leaders that it has heard, can explain its status. */
export class Postponements {
  private readonly world: Observation;
  private readonly rows: StatusRows;
  /** By node: the true time until which it has held a lease, or Infinity while it does. */
  private readonly ledUntil = new Map<number, Micros>();
  /** By both nodes: the true time until which their links were last held up. */
  private readonly heldUntil: Micros[][];
  /** By node: the true and local times at which it last stopped running, until it runs again. */
  private readonly stalls = new Map<number, Stall>();
  /** The periods in which a node's clock was slower than the drift bound, in true time. */
  private readonly slowClocks: {
    readonly node: number;
    readonly rate: number;
    readonly since: Micros;
    until: Micros;
  }[] = [];
  /** Each time that a node has woken up with a clock that had stood still, and the time that the clock has lost. */
  private readonly wakings: { readonly node: number; readonly at: Micros; readonly lost: Micros }[] = [];

  constructor(world: Observation, rows: StatusRows) {
    this.world = world;
    this.rows = rows;
    this.heldUntil = world.controllers.map(() => world.controllers.map(() => 0));
    world.listen({
      onResponses: (node) => this.readLease(node),
      onStop: (node) => this.readLease(node),
      onConditions: () => world.controllers.forEach((node) => this.readConditions(node)),
    });
  }

  /** Returns the recent leaders whose statuses can still count in a row. */
  leadersOf({ observer, subject }: StatusRow): readonly number[] {
    const { world } = this;
    const { reachability } = this.rows;
    const slowOf = (leader: number): Micros =>
      Math.max(world.extendedUntil(leader, subject), world.extendedUntil(observer, leader));
    const wokeAt = this.wakings.findLast(({ node }) => node === observer)?.at ?? 0;
    const heardUntil = (leader: number): Micros =>
      Math.max(reachability.provableUntil(observer, leader), world.extendedUntil(observer, leader), wokeAt);
    // No heartbeat of a leader counts for longer than the limit, unless a link stays slow.
    const countsUntil = (leader: number, ledUntil: Micros): Micros =>
      Math.min(Math.max(ledUntil, slowOf(leader)), heardUntil(leader)) +
      world.limits.change +
      Math.max(this.excessOf(leader, subject), this.excessOf(observer, leader));
    return [...this.ledUntil].flatMap(([node, until]) =>
      node !== observer && world.now <= countsUntil(node, until) ? [node] : [],
    );
  }

  /** Returns the exemptions that may apply to a row. */
  of(row: StatusRow, { rule, since }: Expected): readonly Postponement[] {
    const { observer, subject } = row;
    const leaders = this.leadersOf(row);
    const { world } = this;
    const { reachability } = this.rows;
    const latest = (excuse: Excuse, times: readonly Micros[]): Postponement => ({
      excuse,
      until: Math.max(0, ...times),
    });
    const sources = [observer, ...leaders];
    // The observer's own slow link to a leader matters only if that leader's statuses last longer than usual.
    const lasting = leaders.filter(
      (node) => rule === 3 || world.connection(node, subject).condition === 'degraded',
    );
    const links = [
      ...sources.map((node) => [node, subject] as const),
      ...lasting.map((node) => [observer, node] as const),
    ];
    const slowAfter = (from: Micros): Postponement =>
      latest(
        SLOW_LINK,
        links.flatMap(([a, b]) => [world.extendedUntil(a, b), from + this.excessOf(a, b)]),
      );
    if (rule === 1) {
      const relayed = leaders.map((node) =>
        Math.min(reachability.provableUntil(node, subject), reachability.provableUntil(observer, node)),
      );
      const cut = latest(NEWER_CUT, [reachability.provableUntil(observer, subject), ...relayed]);
      const from = Math.max(since, cut.until);
      // The limit is longer than the timeout needs, by this much. A longer timeout or a slow clock uses that up first.
      const spare = world.limits.change - world.limits.timeout - world.limits.saves;
      const slow = slowAfter(from - spare);
      const start = slowAfter(from).until;
      const awake = this.afterSuspensions(sources, start);
      const behind = Math.max(start, awake) - spare + this.lostBySlowClocks(sources, start);
      return [cut, slow, latest(SUSPENDED, [awake, behind])];
    }
    const ends = rule === 2 ? [subject] : [subject, observer];
    const held = latest(
      HELD_UP,
      ends.flatMap((end) => sources.map((node) => this.heldUntil[end]?.[node] ?? 0)),
    );
    return rule === 2 ? [held] : [held, slowAfter(since)];
  }

  /** Returns by how much the moving average of a node's real round trips to a peer has lately exceeded what the limit allows for. */
  private excessOf(node: number, peer: number): Micros {
    const { world } = this;
    const { slowRoundTrip, saves } = world.limits;
    if (slowRoundTrip === null) return 0;
    const there = world.heartbeats(node, peer).arrivals();
    let average = slowRoundTrip;
    const averages = world
      .heartbeats(peer, node)
      .arrivals()
      .map(({ sentAt, at }) => {
        const echoed = there.findLast((each) => each.at <= sentAt) ?? { sentAt, at: sentAt };
        const roundTrip = echoed.at - echoed.sentAt + at - sentAt + saves;
        average = Math.max(slowRoundTrip, average + Math.min(roundTrip - average, MAX_OUTLIER) / 8);
        return average;
      });
    return Math.ceil(Math.max(slowRoundTrip, ...averages.slice(-AVERAGED_HEARTBEATS)) - slowRoundTrip);
  }

  /** Returns the time that the clocks of these nodes have lost since a true time, while they were slower than the drift bound. */
  private lostBySlowClocks(nodes: readonly number[], from: Micros): Micros {
    const { now } = this.world;
    const losses = this.slowClocks
      .filter(({ node }) => nodes.includes(node))
      .map(
        ({ rate, since, until }) => (1 - rate) * Math.max(0, Math.min(until, now) - Math.max(since, from)),
      );
    return Math.ceil(losses.reduce((sum, loss) => sum + loss, 0));
  }

  /** Returns a true time plus what the clocks of these nodes have lost since, but no later than their last waking. */
  private afterSuspensions(nodes: readonly number[], from: Micros): Micros {
    const wakings = this.wakings.filter(({ node, at }) => at > from && nodes.includes(node));
    const lost = wakings.reduce((sum, waking) => sum + waking.lost, 0);
    return Math.min(from + lost, wakings.at(-1)?.at ?? 0);
  }

  private readLease(node: number): void {
    const { world, ledUntil } = this;
    if (world.responses(node)?.holdsLease === true) ledUntil.set(node, Infinity);
    else if (ledUntil.get(node) === Infinity) ledUntil.set(node, world.now);
  }

  private readConditions(node: number): void {
    const { world, stalls } = this;
    const held = this.heldUntil[node] ?? [];
    for (const [peer, before] of held.entries()) {
      const until = world.inTimeFrom(node, peer);
      held[peer] = until > world.now ? until : Math.min(before, world.now);
    }
    const isDegraded = world.connection(node, node).condition !== 'works';
    const rate = isDegraded ? 1 + world.driftPpm(node) / 1e6 : 1;
    const period = this.slowClocks.findLast((each) => each.node === node && each.until === Infinity);
    if (period?.rate !== rate) {
      if (period !== undefined) period.until = world.now;
      if (rate < 1) this.slowClocks.push({ node, rate, since: world.now, until: Infinity });
    }
    const stall = stalls.get(node);
    if (!runs(world, node)) {
      if (stall === undefined) stalls.set(node, { at: world.now, clock: world.clock(node) });
    } else if (stall !== undefined) {
      stalls.delete(node);
      const lost = clockLossOf(world, node, stall);
      if (lost > 0) this.wakings.push({ node, at: world.now, lost });
    }
  }
}
