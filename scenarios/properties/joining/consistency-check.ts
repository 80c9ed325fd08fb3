import type { ControllerState, MembershipMessage } from '../../../core/controller/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { Reporter, View } from '../cluster.ts';
import { bootstrapStateOf } from '../tracking/bootstrap-history.ts';
import type { JoinAudit } from './join-progress.ts';

type Finding = Extract<MembershipMessage, { kind: 'join-finding' }>;
type Consistency = Extract<Finding['finding'], { readonly layer: 'consistency' }>;
/** A node's real settings, which may differ from those in its response. */
type NodeSettings = Pick<ControllerState['fixed']['settings'], 'address' | 'version' | 'discovery'>;

/** The result that the consistency check should have, computed when the node's response arrives. */
interface ExpectedResult {
  readonly join: number;
  readonly target: number;
  /** A description of the conflict, or null if there is none. */
  readonly conflict: string | null;
}

/**
 * Checks join-rejects-misfits by comparing each node that passes a leader's consistency check with its real
 * settings and disk.
 */
export class ConsistencyCheck {
  private readonly view: View;
  private readonly report: Reporter;
  /** By node: its settings, which never change. */
  private readonly nodeSettings: (NodeSettings | undefined)[] = [];
  /**
   * The `join/node` keys of the nodes that sent at least one consistency response while they took no part in
   * an undecided bootstrap.
   */
  private readonly outsideBootstrap = new Set<string>();
  /** By leader: the expected result for the latest response to its consistency check. */
  private readonly expectedResults: (ExpectedResult | undefined)[] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** Records the settings of a controller that starts. */
  onStart(node: number, { fixed }: ControllerState): void {
    this.nodeSettings[node] = fixed.settings;
  }

  /** Records whether a node takes part in an undecided bootstrap when it responds to a consistency check. */
  onResponseSent(target: number, { join, finding }: Finding): void {
    if (finding.layer !== 'consistency') return;
    const bootstrap = bootstrapStateOf(this.view.durable(target));
    const isUndecided = bootstrap !== null && bootstrap.decided === null && bootstrap.promised.round > 0;
    if (!isUndecided) this.outsideBootstrap.add(`${join}/${target}`);
  }

  /** Computes the expected result of a consistency check when the response is delivered to the leader. */
  onResponseDelivered(leader: number, target: number, { join, finding }: Finding): void {
    const state = asController(this.view.state(leader));
    if (finding.layer !== 'consistency' || state === undefined) return;
    const { job } = state.membership.joining.leading;
    if (job?.join !== join || job.params.node !== target || job.step !== 'consistency') return;
    const conflict = this.findConflict(state, target, job.params.address, join, finding);
    this.expectedResults[leader] = { join, target, conflict };
  }

  /**
   * Returns a description of the first reason why a node must fail the consistency check, or null if there is
   * none.
   */
  private findConflict(
    leader: ControllerState,
    target: number,
    address: string,
    join: number,
    { clusterInView }: Consistency,
  ): string | null {
    const { members } = leader.raft.configuration;
    const { settings } = leader.fixed;
    const own = this.nodeSettings[target];
    if (members.some(({ id }) => id === target)) return 'its id belongs to a member';
    const holder = members.find(({ id }) => this.nodeSettings[id]?.address === address);
    if (holder !== undefined) return `${address} is the address of ${this.view.name(holder.id)}`;
    if (own !== undefined) {
      if (own.address !== address) return `its address is ${own.address}, and not ${address}`;
      if (own.version.split('.')[0] !== settings.version.split('.')[0])
        return `its version is ${own.version}`;
      const { deployment } = own.discovery;
      if (deployment !== settings.discovery.deployment) return `its deployment is ${deployment}`;
    }
    if (!this.outsideBootstrap.has(`${join}/${target}`)) return 'it is about to bootstrap a cluster';
    // Only the node itself knows which cluster it sees, so this is taken from its response.
    const seesOtherCluster = clusterInView !== 0 && clusterInView !== leader.cluster;
    return seesOtherCluster ? `it sees cluster ${clusterInView}` : null;
  }

  /** Compares the result that a leader has logged for a join's consistency check with the expected result. */
  onAudit(leader: number, { join, node, layer, outcome }: JoinAudit): void {
    if (layer !== 'consistency' || node === leader) return;
    this.report.exercise('join-rejects-misfits');
    const expected = this.expectedResults[leader];
    if (outcome !== 'passed' || expected?.join !== join || expected.target !== node) return;
    if (expected.conflict === null) return;
    const who = this.view.name(node);
    this.report.violate('join-rejects-misfits', {
      node: leader,
      others: [node],
      message: `${this.view.name(leader)} accepts ${who}, which does not fit the cluster.`,
      expected: 'TOPOLOGY_CONFLICT',
      seen: expected.conflict,
    });
  }
}
