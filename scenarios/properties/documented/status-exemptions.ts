import { defineExcuse } from '../../../sim/index.ts';
import type { Excuse, Micros } from '../../../sim/index.ts';
import type { Observation } from './observation.ts';
import { clockLossOf, runs } from './reachability.ts';
import type { Stall } from './reachability.ts';
import type { StatusRow, StatusRows } from './status-rows.ts';

/** Exemption a of converges-in-3s. */
export const NEWER_CUT = defineExcuse({ effect: 'exempt', cause: 'after one cut had replaced another' });
/** Exemption b. */
export const SLOW_LINK = defineExcuse({ effect: 'exempt', cause: 'behind a link that stayed slow' });
/** Exemption c. */
export const HELD_UP = defineExcuse({ effect: 'exempt', cause: 'behind messages that held up a link' });
/** Exemption d. */
export const SUSPENDED = defineExcuse({ effect: 'exempt', cause: 'after a clock had stood still' });
/** Exemption e. */
export const BUSY = defineExcuse({ effect: 'exempt', cause: 'on a controller that could not respond' });

/** Exemption f. */
export const EARLIER_RULE = defineExcuse({ effect: 'exempt', cause: 'on or under a controller of 0.4.0' });

/** An exemption, and the true time from which it lets the 3 s count. */
export interface Postponement {
  readonly excuse: Excuse;
  readonly until: Micros;
}

/** No heartbeat of a leader counts for longer, unless a link stays slow. */
const MAX_VIEW_AGE: Micros = 3_000_000;

/** Finds exemptions a to d and f for a row. Only the observer, and the recent leaders that it has heard, can explain its status. */
export class Postponements {
  private readonly world: Observation;
  private readonly rows: StatusRows;
  /** By node: the true time until which it has held a lease, or Infinity while it does. */
  private readonly ledUntil = new Map<number, Micros>();
  /** The nodes that ran a version without the three rules when they last held a lease. */
  private readonly laxLeaders = new Set<number>();
  /** By both nodes: the true time until which their links were last held up. */
  private readonly heldUntil: Micros[][];
  /** By node: the true and local times at which it last stopped running, until it runs again. */
  private readonly stalls = new Map<number, Stall>();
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

  /** Returns the exemptions that may apply to a row. */
  of(row: StatusRow): readonly Postponement[] {
    const { world } = this;
    const leaders = this.leadersOf(row);
    const lax = [...leaders].flatMap(([node, until]) => (this.laxLeaders.has(node) ? [until] : []));
    if (world.isLax(row.observer)) lax.push(world.now);
    return [
      ...this.postponements(row, [...leaders.keys()]),
      ...lax.map((until) => ({ excuse: EARLIER_RULE, until: Math.min(until, world.now) })),
    ];
  }

  /** Returns the recent leaders whose statuses can still count in a row, each with the time of its last word. */
  private leadersOf({ observer, subject }: StatusRow): ReadonlyMap<number, Micros> {
    const { world } = this;
    const { reachability } = this.rows;
    const slowOf = (leader: number): Micros =>
      Math.max(world.extendedUntil(leader, subject), world.extendedUntil(observer, leader));
    const wokeAt = this.wakings.findLast(({ node }) => node === observer)?.at ?? 0;
    const heardUntil = (leader: number): Micros =>
      Math.max(reachability.provableUntil(observer, leader), world.extendedUntil(observer, leader), wokeAt);
    return new Map(
      [...this.ledUntil]
        .map(([node, until]) => [node, Math.min(Math.max(until, slowOf(node)), heardUntil(node))] as const)
        .filter(([node, until]) => node !== observer && world.now <= until + MAX_VIEW_AGE),
    );
  }

  private postponements(
    { observer, subject, expected }: StatusRow,
    leaders: readonly number[],
  ): readonly Postponement[] {
    const { world } = this;
    const { reachability } = this.rows;
    const latest = (excuse: Excuse, times: readonly Micros[]): Postponement => ({
      excuse,
      until: Math.max(0, ...times),
    });
    const sources = [observer, ...leaders];
    // The observer's own slow link to a leader matters only if that leader's statuses last longer than usual.
    const lasting = leaders.filter(
      (node) => expected?.rule === 3 || world.connection(node, subject).condition === 'degraded',
    );
    const slow = latest(SLOW_LINK, [
      ...sources.map((node) => world.extendedUntil(node, subject)),
      ...lasting.map((node) => world.extendedUntil(observer, node)),
    ]);
    if (expected?.rule === 1) {
      const relayed = leaders.map((node) =>
        Math.min(reachability.provableUntil(node, subject), reachability.provableUntil(observer, node)),
      );
      const cut = latest(NEWER_CUT, [reachability.provableUntil(observer, subject), ...relayed]);
      const from = Math.max(expected.since, cut.until, slow.until);
      return [cut, slow, { excuse: SUSPENDED, until: this.afterSuspensions(sources, from) }];
    }
    const ends = expected?.rule === 2 ? [subject] : [subject, observer];
    const held = latest(
      HELD_UP,
      ends.flatMap((end) => sources.map((node) => this.heldUntil[end]?.[node] ?? 0)),
    );
    return expected?.rule === 2 ? [held] : [held, slow];
  }

  /** Returns a true time plus what the clocks of these nodes have lost since, but no later than their last waking. */
  private afterSuspensions(nodes: readonly number[], from: Micros): Micros {
    const wakings = this.wakings.filter(({ node, at }) => at > from && nodes.includes(node));
    const lost = wakings.reduce((sum, waking) => sum + waking.lost, 0);
    return Math.min(from + lost, wakings.at(-1)?.at ?? 0);
  }

  private readLease(node: number): void {
    const { world, ledUntil } = this;
    if (world.responses(node)?.holdsLease === true) {
      ledUntil.set(node, Infinity);
      if (world.isLax(node)) this.laxLeaders.add(node);
      else this.laxLeaders.delete(node);
    } else if (ledUntil.get(node) === Infinity) ledUntil.set(node, world.now);
  }

  private readConditions(node: number): void {
    const { world, stalls } = this;
    const held = this.heldUntil[node] ?? [];
    for (const [peer, before] of held.entries()) {
      const until = world.inTimeFrom(node, peer);
      held[peer] = until > world.now ? until : Math.min(before, world.now);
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
