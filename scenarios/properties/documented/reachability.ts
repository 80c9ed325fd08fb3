import type { Micros } from '../../../sim/index.ts';
import type { Observation } from './observation.ts';

/**
 * Which controllers can reach each other, from the simulator's record. Two are reachable if a chain of open links leads
 * from each to the other. A link is open if it delivers messages between two running controllers of one cluster.
 */
export class Reachability {
  private readonly world: Observation;
  /** By sender and receiver: the last true time at which the link was open, or Infinity while it is. */
  private readonly openUntil: Micros[][];
  /** The same for a link on which a message could leave, and later be echoed over the opposite link. */
  private readonly echoedUntil: Micros[][];
  /** The same for an echo that the opposite link holds back, while it is clogged. */
  private readonly heldUntil: Micros[][];
  /** The same for a message that waits for its receiver, while that is paused. */
  private readonly queuedUntil: Micros[][];
  /** By node: the start of its current outage, and the last true time at which it could not measure time. */
  private readonly stalls = new Map<number, Stall & { isDown: boolean }>();
  private readonly blindUntil: Micros[] = [];

  constructor(world: Observation) {
    this.world = world;
    this.openUntil = world.controllers.map(() => world.controllers.map(() => -Infinity));
    this.echoedUntil = this.openUntil.map((links) => [...links]);
    this.heldUntil = this.openUntil.map((links) => [...links]);
    this.queuedUntil = this.openUntil.map((links) => [...links]);
  }

  /** Reads all links. */
  refresh(): void {
    const { world, openUntil } = this;
    for (const node of world.controllers) this.readStall(node);
    for (const [from, links] of openUntil.entries())
      for (const [to, until] of links.entries())
        links[to] = this.isOpen(from, to) ? Infinity : Math.min(until, world.now);
    for (const [from, links] of this.echoedUntil.entries())
      for (const [to, until] of links.entries())
        links[to] = this.isOpenNow(to, from) ? (openUntil[from]?.[to] ?? until) : Math.min(until, world.now);
    for (const from of world.controllers)
      for (const to of world.controllers) {
        this.readClog(from, to);
        this.readQueue(from, to);
      }
  }

  /** Returns the nodes that are reachable from a node, itself included. */
  partitionOf(node: number): number[] {
    const senders = this.closureOf(node, (a, b) => this.isOpenNow(b, a));
    return this.closureOf(node, (a, b) => this.isOpenNow(a, b)).filter((each) => senders.includes(each));
  }

  /** Returns the last true time at which a node could send a heartbeat that a peer could echo, or Infinity. */
  provableUntil(node: number, peer: number): Micros {
    return this.echoedUntil[node]?.[peer] ?? -Infinity;
  }

  /** An echo that a clog has held counts once the clog releases it, even if its sender has stopped meanwhile. */
  private readClog(from: number, to: number): void {
    const { world } = this;
    const [held = [], echoed = []] = [this.heldUntil[from], this.echoedUntil[from]];
    const until = Math.min(held[to] ?? -Infinity, world.now);
    if (world.isClogged(to, from)) held[to] = this.isOpenNow(from, to) ? Infinity : until;
    else if (until > -Infinity) {
      if (world.link(to, from) !== 'broken' && this.awaits(from, to))
        echoed[to] = Math.max(echoed[to] ?? until, until);
      held[to] = -Infinity;
    }
  }

  /** A message that has waited for a paused node arrives when that resumes, even if its link has failed meanwhile. */
  private readQueue(from: number, to: number): void {
    const { world } = this;
    const [queued = [], open = [], echoed = []] = [
      this.queuedUntil[from],
      this.openUntil[from],
      this.echoedUntil[from],
    ];
    const until = Math.min(queued[to] ?? -Infinity, world.now);
    if (!runs(world, to) && world.responses(to) !== undefined) {
      queued[to] = runs(world, from) && world.link(from, to) !== 'broken' ? Infinity : until;
      return;
    }
    queued[to] = -Infinity;
    if (until === -Infinity || !runs(world, to) || !this.awaits(from, to)) return;
    open[to] = Math.max(open[to] ?? until, until);
    if (world.link(to, from) !== 'broken') echoed[to] = Math.max(echoed[to] ?? until, until);
  }

  /** Returns whether a peer's silence may be too short for a node to know of an outage, and to distrust what was held back. */
  private awaits(node: number, peer: number): boolean {
    const { world } = this;
    const since = Math.max(world.heartbeatAt(node, peer), this.blindUntil[node] ?? 0);
    return world.now - since <= world.limits.maxSilence;
  }

  /** A node cannot measure a silence while it is down, or while its clock stands still. A mere pause is no obstacle. */
  private readStall(node: number): void {
    const { world, stalls } = this;
    const isDown = world.responses(node) === undefined;
    const stall = stalls.get(node);
    if (stall === undefined) {
      if (!runs(world, node)) stalls.set(node, { at: world.now, clock: world.clock(node), isDown });
      return;
    }
    stall.isDown ||= isDown;
    if (stall.isDown || clockLossOf(world, node, stall) > 0) this.blindUntil[node] = world.now;
    if (runs(world, node)) stalls.delete(node);
  }

  private isOpenNow(from: number, to: number): boolean {
    return this.openUntil[from]?.[to] === Infinity;
  }

  private closureOf(node: number, leadsTo: (a: number, b: number) => boolean): number[] {
    const found = [node];
    for (const a of found)
      for (const b of this.world.controllers) if (leadsTo(a, b) && !found.includes(b)) found.push(b);
    return found;
  }

  private isOpen(from: number, to: number): boolean {
    const { world } = this;
    const cluster = world.disk(from)?.cluster;
    const isOneCluster = cluster !== undefined && cluster === world.disk(to)?.cluster;
    return isOneCluster && runs(world, from) && runs(world, to) && world.link(from, to) !== 'broken';
  }
}

/** The true and local times at which a node has stopped running. */
export interface Stall {
  readonly at: Micros;
  readonly clock: Micros;
}

/** Returns the time for which a node's clock has stood still since it stalled. Drift loses far less than a quarter. */
export function clockLossOf(world: Observation, node: number, { at, clock }: Stall): Micros {
  const lost = world.now - at - (world.clock(node) - clock);
  return lost > (world.now - at) / 4 ? lost : 0;
}

/** Returns whether a node is up and not paused. */
export function runs(world: Observation, node: number): boolean {
  return world.connection(node, node).condition !== 'broken';
}
