import { limitOf } from '../../../core/controller/index.ts';
import { isMember } from '../../../core/raft/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { declared } from '../declaration.ts';
import { Waits } from '../time/waits.ts';
import type { Wait } from '../time/waits.ts';

/** The property that {@link gossip} checks. */
const GOSSIP_SPREADS = declared({ tier: 'guarantee', subject: 'discovery' }, [
  {
    id: 'gossip-spreads',
    sentence:
      'Once all running controllers can exchange messages with each other, and nothing changes, each member of the cluster knows within the bound the address of every other running controller, and that it is alive, unless its table has no room for that node.',
    requirements: ['S0.2'],
    kind: 'eventually',
  },
]);

/**
 * The number of probe intervals per node that gossip may take to make all nodes known to each other. Only
 * every fifth probe goes to a dead node, each node may have to be found twice, and its refutation must
 * spread.
 */
const PROBES_PER_NODE = 10;
/** The additional probe intervals allowed for a suspicion that is in progress when the faults end. */
const EXTRA_PROBES = 30;

/**
 * Returns the family with the property that gossip makes all nodes known to each other (requirement S0.2).
 */
export function gossip(context: ClusterContext, controller: ControllerLayerSettings): ClusterFamily {
  return {
    name: 'spreading',
    properties: GOSSIP_SPREADS,
    monitor: (view, report) => new GossipMonitor(context, controller, view, report),
  };
}

/**
 * Checks that all running members know each other's addresses once no link, clock or node has changed for
 * long enough. It checks once in each such period.
 */
class GossipMonitor implements ClusterMonitor {
  readonly stepsOf = ['cluster'];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly isChecked: boolean;
  private readonly bound: number;
  private readonly nodes: readonly number[];
  private readonly waits: Waits;

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.waits = new Waits(view, report, this.connectivity);
    this.nodes = memberNodes(view);
    // If responses to probes cannot arrive in time, as on saturated links, nodes are suspected again and
    // again, so nothing is checked.
    const { latency, bandwidth } = context.profile.network;
    this.isChecked = bandwidth === undefined && 2 * latency[1] <= controller.gossip.probeTimeout;
    this.bound = (PROBES_PER_NODE * this.nodes.length + EXTRA_PROBES) * controller.gossip.probeInterval;
  }

  onConditions(): void {
    this.restartBound();
  }

  /**
   * Restarts the time allowed for gossip when a node joins or leaves a cluster, because that news must spread
   * too.
   */
  onStep(): void {
    this.restartBound();
  }

  private restartBound(): void {
    if (this.isChecked) this.waits.start(this.expectAcquaintance(), 0);
  }

  private *expectAcquaintance(): Wait {
    const { view } = this;
    const since = Math.max(view.now, this.connectivity.clearFrom);
    yield since + this.bound;
    const running = this.nodes.filter((node) => view.isUp(node));
    if (!this.connectivity.allWork(running, since)) return;
    for (const observer of this.nodes) {
      const state = asController(view.state(observer));
      if (state === undefined || !isClusterMember(state)) continue;
      for (const node of this.nodes) {
        const other = asController(view.state(node));
        if (
          node === observer ||
          other === undefined ||
          !isClusterMember(other) ||
          other.cluster !== state.cluster
        )
          continue;
        this.report.exercise('gossip-spreads');
        const held = state.membership.gossip.entries.find(({ update }) => update.node === node)?.update;
        if (held === undefined && isFull(state)) continue;
        const { address } = other.fixed.settings;
        // With message loss, a node may be a suspect at any time, but it refutes that before it is declared
        // dead.
        const isKnown = held !== undefined && held.standing !== 'dead';
        if (isKnown && held.address === address && held.cluster === other.cluster) continue;
        this.report.violate('gossip-spreads', {
          node: observer,
          others: [node],
          since,
          message: `${view.name(observer)} does not know ${view.name(node)} as alive at its address, although nothing has changed for ${this.bound} µs.`,
          expected: `alive at ${address}, in cluster ${other.cluster}`,
          seen:
            held === undefined
              ? 'nothing'
              : `${held.standing} at ${held.address}, in cluster ${held.cluster}`,
        });
        return;
      }
    }
  }
}

/** Returns whether a gossip table is full, and has no dead node that it may forget. */
function isFull({ membership, fixed: { settings } }: ControllerState): boolean {
  const kept = membership.gossip.entries.filter(
    ({ update }) => update.standing !== 'dead' || settings.discovery.seeds.includes(update.node),
  );
  return kept.length >= limitOf('gossipEntries', settings);
}

function isClusterMember({ raft, cluster }: ControllerState): boolean {
  return cluster !== 0 && isMember(raft) && !raft.durable.removed;
}
