import type { JoinDurable } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { addressIn } from '../../../nodes/raft-cluster/system.ts';
import { memberNodes } from '../../../observers/facts/members.ts';
import { asController, asMember, diskOf } from '../../../nodes/raft-cluster/types.ts';
import { leadersAreSteady } from '../../bounds.ts';
import { Checker } from '../../checker.ts';
import type { MemberState, NodeState, Request } from '../../cluster.ts';
import { clusterDataOf } from '../../observer/inspection.ts';

/** What a disk holds from the true time `since` on, as far as a refusal can refer to it. */
export interface DiskFacts {
  readonly since: Micros;
  readonly isInitialized: boolean;
  /** Whether the node has made a promise in a bootstrap that it does not know to be decided. */
  readonly isBootstrapping: boolean;
  readonly reservation: JoinDurable['reservation'];
}

/** The history of disks, links, requests and leaders against which the reasons of refusals are checked. */
export class RefusalRecord extends Checker {
  readonly stepsOf = ['raft'];
  /** The clusters that any disk has named so far. */
  readonly clusters = new Set<number>();
  /** The nodes that an operator has asked to join at an address that is not theirs. */
  readonly misaddressed = new Set<number>();
  /** By node: the local time at which the last outage of its API ends. */
  readonly apiDownUntil = new Map<number, Micros>();
  private readonly disks = new Map<number, DiskFacts[]>();
  /** By node: its version and deployment. */
  private readonly settings = new Map<number, string>();
  /** By node: the true time of the last step before or after which it was occupied. */
  private readonly occupiedAt: Micros[] = [];
  /** By member: the true time at which a leader last replaced a configuration in which it was catching up. */
  private readonly stagingUntil: Micros[] = [];

  onStart(node: number): void {
    this.onDurable(node);
  }

  onDurable(node: number): void {
    const { joining, founding } = diskOf(this.view.durable(node))?.membership ?? {};
    const data = clusterDataOf(this.view, node);
    const isInitialized = data !== null;
    const isBootstrapping = founding?.decided === null && founding.promised.round > 0;
    const reservation = joining?.reservation ?? null;
    const history = this.disks.getOrInsertComputed(node, () => []);
    const last = history.at(-1);
    const hasSameStage = last?.isInitialized === isInitialized && last.isBootstrapping === isBootstrapping;
    if (hasSameStage && last.reservation === reservation) return;
    if (data !== null && this.view.isMember(node)) this.clusters.add(data.cluster);
    history.push({ since: this.view.now, isInitialized, isBootstrapping, reservation });
  }

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    const started = before === undefined ? asController(after)?.fixed.settings : undefined;
    if (started !== undefined) this.settings.set(node, `${started.version} ${started.discovery.deployment}`);
    if (isOccupied(asMember(before)) || isOccupied(asMember(after))) this.occupiedAt[node] = this.view.now;
    const was = asMember(before);
    if (was?.role.kind !== 'leader' || was.configuration === asMember(after)?.configuration) return;
    for (const { id, suffrage } of was.configuration.members)
      if (suffrage === 'staging') this.stagingUntil[id] = this.view.now;
  }

  onRequest(node: number, _id: number, body: Request): void {
    const { view, apiDownUntil } = this;
    if (body.kind === 'api-outage')
      apiDownUntil.set(node, Math.max(apiDownUntil.get(node) ?? 0, view.localClock(node) + body.for));
    if (body.kind !== 'join') return;
    if (body.address !== addressIn({ voters: memberNodes(view).length, spares: 0 }, body.node))
      this.misaddressed.add(body.node);
  }

  /** Returns whether two controllers differ in their version or deployment. */
  haveOtherSettings(a: number, b: number): boolean {
    return this.settings.get(a) !== this.settings.get(b);
  }

  /** Returns whether the node's disk has met a condition at some time since the true time `from`. */
  hadOnDisk(node: number, from: Micros, condition: (disk: DiskFacts) => boolean): boolean {
    const history = this.disks.get(node) ?? [];
    const first = history.findLastIndex(({ since }) => since < from);
    return history.slice(Math.max(0, first)).some(condition);
  }

  /** Returns whether the node has had a transfer, an uncommitted change or a full queue since the true time `from`. */
  wasOccupied(node: number, from: Micros): boolean {
    return (this.occupiedAt[node] ?? -Infinity) >= from || isOccupied(this.stateOf(node));
  }

  /** Returns whether a member that may no longer be catching up has done so since the true time `from`. */
  wasStaging(member: number, from: Micros): boolean {
    return (this.stagingUntil[member] ?? -Infinity) >= from;
  }

  /** Returns whether a fault or the scenario's network can have lost or delayed a response since the true time `from`. */
  wasDisturbed(a: number, b: number, from: Micros): boolean {
    return !leadersAreSteady(this.context) || !this.connectivity.heldSince('steady', a, b, from);
  }
}

function isOccupied(state: MemberState | undefined): boolean {
  if (state === undefined) return false;
  const { role, configuration, commit, fixed } = state;
  if (role.kind !== 'leader') return role.kind === 'follower' && role.transfer !== null;
  const isFull = role.proposals.length + role.reads.length >= fixed.options.maxPending;
  return isFull || role.transfer !== null || configuration.index > commit;
}
