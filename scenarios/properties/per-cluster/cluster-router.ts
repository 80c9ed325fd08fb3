import type { Disk, Fault, Input, Micros } from '../../../sim/index.ts';
import { kindOf } from '../../nodes/raft-cluster/digest.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { OperatorBootstraps, bootstrapStateOf, clusterOnDisk } from '../tracking/bootstrap-history.ts';
import type { ClusterMonitor, Payload, View } from '../cluster.ts';
import { Scope } from './scope.ts';
import { SharedRequests } from './shared-requests.ts';

type State = ClusterTypes['State'];
type Durable = ClusterTypes['Durable'];

const instances = new WeakMap<View, ClusterRouter>();

/**
 * Passes each event of a run to the scopes that see its node. A node's disk decides to which cluster it belongs.
 *
 * Each cluster that an operator bootstraps has a scope of its own. All other clusters share one, because
 * nobody has asked for more than one of them: if there are two, their histories conflict, and the run fails.
 */
export class ClusterRouter implements ClusterMonitor {
  private readonly world: View;
  private readonly scopes: Scope[];
  /** The functions that add a family's monitor to a scope. */
  private readonly families: ((scope: Scope) => void)[] = [];
  private readonly scopeOf = new Map<number, Scope>();
  /** The scope of the clusters that no operator has bootstrapped, once there is such a cluster. */
  private unrequested: Scope | undefined;
  /** By node: its cluster, or 0 if it is blank or not a controller. */
  private readonly clusters: number[];
  private readonly byOperators = new OperatorBootstraps();
  readonly parts = [this.byOperators];
  private readonly requests = new SharedRequests();
  /** Every start and end of a fault so far, from which the monitors of a new scope learn what is in effect. */
  private readonly faults: (readonly [fault: Fault, ended: boolean])[] = [];

  private constructor(world: View) {
    this.world = world;
    this.scopes = [new Scope(world, [])];
    this.clusters = Array.from({ length: world.nodeCount }, () => 0);
  }

  /** Returns the shared instance of a run. A monitor that uses it must list it in its `parts`. */
  static of(view: View): ClusterRouter {
    const known = instances.get(view) ?? new ClusterRouter(view);
    instances.set(view, known);
    return known;
  }

  /** Calls `attach` for the first scope now, and for each later one when its cluster forms. */
  register(attach: (scope: Scope) => void): void {
    this.families.push(attach);
    for (const scope of this.scopes) attach(scope);
  }

  onStart(node: number, disk: Disk<ClusterTypes>): void {
    const durable = this.world.durable(node);
    const cluster = clusterOnDisk(node, durable);
    this.clusters[node] = cluster;
    if (cluster !== 0) this.assignScope(node, cluster, durable);
    for (const scope of this.scopes) {
      if (!this.isIn(scope, cluster)) {
        if (scope.view.sees(node)) scope.view.hide(node, undefined);
        continue;
      }
      scope.view.show(node, 'visible');
      scope.hooks.start(node, disk);
    }
  }

  onDurable(node: number, before: Durable | undefined, after: Durable): void {
    const cluster = clusterOnDisk(node, after);
    const hasMoved = cluster !== this.clusters[node];
    this.clusters[node] = cluster;
    if (hasMoved && cluster !== 0) this.assignScope(node, cluster, after);
    else if (hasMoved) this.requests.onUnbound(node);
    for (const scope of this.scopes) {
      const isIn = hasMoved ? this.isIn(scope, cluster) : scope.view.sees(node);
      if (!scope.view.sees(node)) {
        if (isIn) this.admit(scope, node, false);
      } else if (isIn) scope.hooks.durable(node, before, after);
      else scope.dismiss(node, before);
    }
  }

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    this.requests.onStep(node, after);
    for (const { view, hooks } of this.scopes) {
      const visibility = view.visibilityOf(node);
      if (visibility === 'visible') hooks.step(node, before, after, input);
      else if (visibility === 'starting') {
        view.show(node, 'visible');
        hooks.step(node, undefined, after, null);
      }
    }
  }

  onSend(from: number, to: number, payload: Payload): void {
    const isClient = !this.world.isMember(from);
    if (isClient) this.requests.onClientSend(from, payload);
    const cluster = isClient ? this.requests.clusterOf(payload) : 0;
    const kind = kindOf(payload);
    for (const scope of this.scopes)
      if (scope.view.sees(from) && this.isIn(scope, cluster)) scope.hooks.send(from, to, payload, kind);
  }

  onDeliver(from: number, to: number, payload: ClusterTypes['Message' | 'Response'], sentAt: Micros): void {
    const isClient = !this.world.isMember(to);
    if (isClient) this.requests.onClientDeliver(to, payload);
    const cluster = isClient ? this.requests.clusterOf(payload) : 0;
    const kind = kindOf(payload);
    for (const scope of this.scopes)
      if (scope.view.sees(to) && this.isIn(scope, cluster))
        scope.hooks.deliver(from, to, payload, sentAt, kind);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request'], origin: number, sentAt: Micros): void {
    if (body.kind === 'operate')
      this.requests.onRequest({ node, id, body, origin, sentAt }, this.clusters[node] ?? 0);
    for (const { view, hooks } of this.scopes)
      if (view.sees(node)) hooks.request(node, id, body, origin, sentAt);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response'], origin: number): void {
    const { requests, scopes } = this;
    if (body.kind === 'result' || body.kind === 'answer') requests.setSource(body, this.clusters[node] ?? 0);
    for (const scope of scopes) {
      if (!scope.view.sees(node)) continue;
      const seen =
        scopes.length === 1
          ? body
          : requests.responseFor((cluster) => this.isIn(scope, cluster), node, id, body);
      scope.hooks.respond(node, id, seen, origin);
    }
    requests.onResponded(id);
  }

  onStop(node: number, reason: string | null): void {
    this.requests.onStop(node);
    for (const { view, hooks } of this.scopes) if (view.sees(node)) hooks.stop(node, reason);
  }

  onSaving(node: number, image: Durable): void {
    for (const { view, hooks } of this.scopes) if (view.sees(node)) hooks.saving(node, image);
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    for (const { view, hooks } of this.scopes) if (view.sees(node)) hooks.note(node, note);
  }

  onTimer(node: number, timer: number): void {
    for (const { view, hooks } of this.scopes) if (view.sees(node)) hooks.timer(node, timer);
  }

  onTimerSet(node: number, timer: number, min: Micros, max: Micros): void {
    for (const { view, hooks } of this.scopes) if (view.sees(node)) hooks.timerSet(node, timer, min, max);
  }

  onLost(from: number, to: number): void {
    for (const { hooks } of this.scopes) hooks.lost(from, to);
  }

  onFault(fault: Fault, ended: boolean): void {
    this.faults.push([fault, ended]);
    for (const { hooks } of this.scopes) hooks.fault(fault, ended);
  }

  onConditions(): void {
    for (const { hooks } of this.scopes) hooks.conditions();
  }

  onEnd(): void {
    for (const { hooks } of this.scopes) hooks.end();
  }

  /** Returns whether a scope includes this cluster. Every scope includes what belongs to no cluster. */
  private isIn(scope: Scope, cluster: number): boolean {
    return cluster === 0 || this.scopeOf.get(cluster) === scope;
  }

  /** Gives a scope to a cluster that appears on a disk for the first time. */
  private assignScope(node: number, cluster: number, disk: Durable | undefined): void {
    if (this.scopeOf.has(cluster)) return;
    const decided = bootstrapStateOf(disk)?.decided ?? null;
    const isRequested = decided !== null && this.byOperators.isRequested(node, decided);
    const existing = this.scopeOf.size === 0 ? this.scopes[0] : isRequested ? undefined : this.unrequested;
    const scope = existing ?? this.openScope(decided?.founders.map((member) => member.node) ?? [node]);
    if (!isRequested) this.unrequested = scope;
    this.scopeOf.set(cluster, scope);
  }

  /** Creates a scope during the run. Its monitors see the nodes that belong to no cluster start now. */
  private openScope(initialMembers: readonly number[]): Scope {
    const scope = new Scope(this.world, initialMembers);
    this.scopes.push(scope);
    for (const attach of this.families) attach(scope);
    for (const [fault, ended] of this.faults) scope.hooks.fault(fault, ended);
    for (const [node, cluster] of this.clusters.entries()) if (cluster === 0) this.admit(scope, node, true);
    return scope;
  }

  /** Shows a node to a scope, with the operators' requests that it may yet forward to that scope's cluster. */
  private admit(scope: Scope, node: number, isStateKnown: boolean): void {
    scope.admit(node, isStateKnown);
    for (const { id, body, origin, sentAt } of this.requests.openAt(node))
      scope.hooks.request(node, id, body, origin, sentAt);
  }
}
