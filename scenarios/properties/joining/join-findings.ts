import type { ControllerSettings, ControllerState } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController, asForeign } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { NodeState, Note, Payload, Request } from '../cluster.ts';
import { bootstrapStateOf } from '../tracking/bootstrap-history.ts';

/**
 * Compares the checks that a leader logs as passed with the node's real condition, whatever the node has reported:
 *
 * - join-rejects-unreachable: the network check passes only if the node's API was up.
 * - join-rejects-misfits: the consistency check passes only if the node has none of the conflicts in `findConflict`.
 *
 * A leader can repeat a check and act on any of the responses, so it is enough that the node had its API up, or was outside
 * a bootstrap, when it sent one of them. The reservation protects against later changes. A leader that is asked to join
 * itself sends no messages, so only its API is checked.
 */
export class JoinFindings extends Checker {
  readonly stepsOf = [];
  readonly sendsOf = ['join-finding'];
  readonly deliversOf = ['join-finding'];
  private readonly settings: (ControllerSettings | undefined)[] = [];
  /** By node: the local time at which the outage of its API ends. A restart ends it too. */
  private readonly downUntil = new Map<number, Micros>();
  /** By `leader/join/node`: whether the node's API was up at any of its responses to the network check. */
  private readonly hadApi = new Map<string, boolean>();
  /** The `join/node` of each node that has responded to a consistency check outside an undecided bootstrap. */
  private readonly outsideBootstrap = new Set<string>();
  /** By leader: the conflict, or null, at the arrival of the latest response to its consistency check. */
  private readonly conflicts = new Map<number, { join: number; node: number; conflict: string | null }>();

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    if (before === undefined) this.settings[node] = (asController(after) ?? asForeign(after))?.fixed.settings;
  }

  onRequest(node: number, _id: number, body: Request): void {
    if (body.kind !== 'api-outage') return;
    this.downUntil.set(node, Math.max(this.downUntil.get(node) ?? 0, this.view.localClock(node) + body.for));
  }

  onStop(node: number): void {
    this.downUntil.delete(node);
  }

  onSend(node: number, leader: number, payload: Payload): void {
    if (payload.kind !== 'join-finding') return;
    const { join, finding } = payload;
    const key = `${leader}/${join}/${node}`;
    if (finding.layer === 'network') this.hadApi.set(key, this.hadApi.get(key) === true || this.hasApi(node));
    const bootstrap = bootstrapStateOf(this.view.durable(node));
    const isUndecided = bootstrap?.decided === null && bootstrap.promised.round > 0;
    if (finding.layer === 'consistency' && !isUndecided) this.outsideBootstrap.add(`${join}/${node}`);
  }

  onDeliver(node: number, leader: number, payload: Payload): void {
    if (payload.kind !== 'join-finding' || payload.finding.layer !== 'consistency') return;
    const { join } = payload;
    const state = asController(this.view.state(leader));
    const job = state?.membership.joining.leading.job;
    if (state === undefined || job?.join !== join || job.params.node !== node || job.step !== 'consistency')
      return;
    const conflict = this.findConflict(state, join, job.params, payload.finding.clusterInView);
    this.conflicts.set(leader, { join, node, conflict });
  }

  onNote(leader: number, note: Note): void {
    if (note.kind !== 'join-audit') return;
    const { join, node, layer, outcome } = note;
    const hadApi = node === leader ? this.hasApi(node) : this.hadApi.get(`${leader}/${join}/${node}`);
    if (layer === 'network' && hadApi === false) {
      this.report.exercise('join-rejects-unreachable');
      if (outcome !== 'passed') return;
      const deed = `passes the network check of ${this.name(node)}, whose API is down`;
      const detail = { others: [node], expected: 'UNREACHABLE', seen: 'the network check passed' };
      this.blame('join-rejects-unreachable', leader, deed, detail);
    } else if (layer === 'consistency' && node !== leader) {
      this.report.exercise('join-rejects-misfits');
      const found = this.conflicts.get(leader);
      if (outcome !== 'passed' || found?.join !== join || found.node !== node || found.conflict === null)
        return;
      const deed = `accepts ${this.name(node)}, which does not fit the cluster`;
      const detail = { others: [node], expected: 'TOPOLOGY_CONFLICT', seen: found.conflict };
      this.blame('join-rejects-misfits', leader, deed, detail);
    }
  }

  private hasApi(node: number): boolean {
    return this.view.localClock(node) >= (this.downUntil.get(node) ?? -Infinity);
  }

  /** Describes the first reason why a node must fail the consistency check, or returns null if there is none. */
  private findConflict(
    leader: ControllerState,
    join: number,
    { node, address }: { readonly node: number; readonly address: string },
    clusterInView: number,
  ): string | null {
    const { members } = leader.raft.configuration;
    const { version, discovery } = leader.fixed.settings;
    const own = this.settings[node] ?? { address, version, discovery };
    if (members.some(({ id }) => id === node)) return 'its id belongs to a member';
    const holder = members.find(({ id }) => this.settings[id]?.address === address);
    if (holder !== undefined) return `${address} is the address of ${this.name(holder.id)}`;
    if (own.address !== address) return `its address is ${own.address}, and not ${address}`;
    if (own.version.split('.')[0] !== version.split('.')[0]) return `its version is ${own.version}`;
    if (own.discovery.deployment !== discovery.deployment)
      return `its deployment is ${own.discovery.deployment}`;
    if (!this.outsideBootstrap.has(`${join}/${node}`)) return 'it is about to bootstrap a cluster';
    // Only the node itself knows which cluster it sees, so this is taken from its response.
    return clusterInView !== 0 && clusterInView !== leader.cluster
      ? `it sees cluster ${clusterInView}`
      : null;
  }
}
