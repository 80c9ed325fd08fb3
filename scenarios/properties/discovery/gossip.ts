import { limitOf } from '../../../core/controller/index.ts';
import { isMember } from '../../../core/raft/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import { longestRoundTrip } from '../bounds.ts';
import { Checker, familyOf } from '../checker.ts';
import { declared, eventually } from '../declaration.ts';
import type { Wait } from '../time/waits.ts';
import { updateAbout } from './gossip-rules.ts';

const GOSSIP_SPREADS = declared({ tier: 'guarantee', subject: 'discovery' }, [
  eventually(
    'gossip-spreads',
    'Once all running controllers can exchange messages with each other, and nothing changes, each member of the cluster knows within the bound the address of every other running member, and does not consider it dead, unless its table has no room for that node.',
    ['S0.2'],
  ),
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
 * Checks gossip-spreads: once nothing has changed for the bound, each running member knows the address and the cluster
 * of every other running member of its own cluster, and does not consider it dead. It may lack one if its table is
 * full.
 *
 * The bound restarts when a link, a clock, a node or a node's cluster changes. Nothing is due while a fault affects a
 * running controller or a link between two, other than loss of up to 5 %. A run is exempt if its profile has any
 * bandwidth limit, or a round trip can exceed the probe timeout, because late responses cause suspicions again and
 * again.
 */
class GossipSpreads extends Checker {
  readonly stepsOf = ['cluster'];
  private readonly nodes = memberNodes(this.view);
  private readonly bound =
    (PROBES_PER_NODE * this.nodes.length + EXTRA_PROBES) * this.controller.gossip.probeInterval;

  onConditions(): void {
    const { context, controller } = this;
    if (
      context.profile.network.bandwidth === undefined &&
      longestRoundTrip(context) <= controller.gossip.probeTimeout
    )
      this.waits.start(this.expectAcquaintance(), 0);
  }

  /** A node has joined or left a cluster, and that news must spread too. */
  onStep(): void {
    this.onConditions();
  }

  private *expectAcquaintance(): Wait {
    const { view } = this;
    const since = Math.max(view.now, this.connectivity.clearFrom);
    yield since + this.bound;
    const running = this.nodes.filter((node) => view.isUp(node));
    if (!this.connectivity.allWork(running, since)) return;
    const members = running.flatMap((node) => asController(view.state(node)) ?? []).filter(isClusterMember);
    for (const observer of members)
      for (const other of members)
        if (other !== observer && other.cluster === observer.cluster) this.check(observer, other, since);
  }

  private check(observer: ControllerState, { raft, fixed, cluster }: ControllerState, since: Micros): void {
    this.report.exercise('gossip-spreads');
    const [node, { address }] = [raft.fixed.self, fixed.settings];
    const held = updateAbout(node, observer);
    if (held === undefined && isFull(observer)) return;
    // With message loss, a node may be a suspect at any time, but it refutes that before it is declared dead.
    if (held?.address === address && held.cluster === cluster && held.standing !== 'dead') return;
    const deed = `does not know ${this.name(node)} as alive at its address, although nothing has changed for ${this.bound} µs`;
    const expected = `alive at ${address}, in cluster ${cluster}`;
    const seen =
      held === undefined ? 'nothing' : `${held.standing} at ${held.address}, in cluster ${held.cluster}`;
    this.blame('gossip-spreads', observer.raft.fixed.self, deed, { others: [node], expected, seen, since });
  }
}

/** The property that gossip makes all nodes known to each other (requirement S0.2). */
export const gossip = familyOf('spreading', GOSSIP_SPREADS, GossipSpreads);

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
