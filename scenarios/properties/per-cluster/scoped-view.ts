import type { LinkView, Micros } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { View } from '../cluster.ts';

/**
 * How a scope sees a node. A `starting` node has just entered the scope: like a node during its start, it is
 * up, but has no state until its current step is released.
 */
type Visibility = 'hidden' | 'starting' | 'visible';

/**
 * The world as the monitors of one cluster see it. A hidden node looks like a spare that was never started,
 * with the last disk that it had while it was visible.
 */
export class ScopedView implements View {
  readonly nodeCount: number;
  readonly recoveryFrom: Micros;
  /** The view of the whole run. */
  readonly world: View;
  private readonly visibility: Visibility[];
  private readonly lastDisks: (ClusterTypes['Durable'] | undefined)[] = [];
  /** The number of times that a node has entered or left the scope, which looks like a start or a crash. */
  private moves = 0;

  constructor(world: View, initially: Visibility) {
    this.world = world;
    this.nodeCount = world.nodeCount;
    // A cluster that forms during the recovery gets as much time as any other.
    this.recoveryFrom = Math.max(world.recoveryFrom, world.now);
    this.visibility = Array.from({ length: world.nodeCount }, () => initially);
  }

  visibilityOf(node: number): Visibility {
    return this.visibility[node] ?? 'hidden';
  }

  sees(node: number): boolean {
    return this.visibility[node] !== 'hidden';
  }

  show(node: number, visibility: 'starting' | 'visible'): void {
    if (!this.sees(node)) this.moves += 1;
    this.visibility[node] = visibility;
  }

  hide(node: number, lastDisk: ClusterTypes['Durable'] | undefined): void {
    if (this.sees(node)) this.moves += 1;
    this.visibility[node] = 'hidden';
    this.lastDisks[node] = lastDisk;
  }

  isUp(node: number): boolean {
    return this.sees(node) && this.world.isUp(node);
  }

  isPaused(node: number): boolean {
    return this.sees(node) && this.world.isPaused(node);
  }

  savingSince(node: number): Micros {
    return this.sees(node) ? this.world.savingSince(node) : -1;
  }

  state(node: number): ClusterTypes['State'] | undefined {
    return this.visibility[node] === 'visible' ? this.world.state(node) : undefined;
  }

  durable(node: number): ClusterTypes['Durable'] | undefined {
    return this.sees(node) ? this.world.durable(node) : this.lastDisks[node];
  }

  starts(node: number): number {
    return this.sees(node) ? this.world.starts(node) : 0;
  }

  get now(): Micros {
    return this.world.now;
  }

  get events(): number {
    return this.world.events;
  }

  get currentEvent(): number | undefined {
    return this.world.currentEvent;
  }

  get conditionVersion(): number {
    return this.world.conditionVersion + this.moves;
  }

  name(node: number): string {
    return this.world.name(node);
  }

  isMember(node: number): boolean {
    return this.world.isMember(node);
  }

  localClock(node: number): Micros {
    return this.world.localClock(node);
  }

  trueTimeOf(node: number, local: Micros): Micros {
    return this.world.trueTimeOf(node, local);
  }

  driftPpm(node: number): number {
    return this.world.driftPpm(node);
  }

  link(from: number, to: number): LinkView {
    return this.world.link(from, to);
  }

  heldUpUntil(from: number, to: number): Micros {
    return this.world.heldUpUntil(from, to);
  }
}
