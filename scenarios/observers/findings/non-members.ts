import type { ControllerNote, ControllerState } from '../../../core/controller/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { duration, moment } from '../../../sim/format/text/number-format.ts';
import type { FindingContext } from '../facts/facts.ts';
import { clusterConfigurations, votersOf, memberNodes } from '../facts/members.ts';
import type { ClusterMonitor, Configuration, MemberState } from '../../properties/cluster.ts';
import { majorityOf, isActiveAs } from '../../properties/tracking/log-reading.ts';
import { asController, asMember } from '../../nodes/raft-cluster/types.ts';
import type { NonMember } from './attention.ts';
import { withNodeNames } from './node-names.ts';

type JoinEndedNote = Extract<ControllerNote, { readonly kind: 'join-ended' }>;

/** Finds the nodes that are running at the end of a run without being members, and reports why. */
export class NonMembers implements ClusterMonitor {
  private readonly facts: FindingContext;
  /** A description of each eviction, keyed by node and incarnation. */
  private readonly evicted = new Map<string, string>();
  /** The last refusal of each node's join. */
  private readonly refused = new Map<NodeIndex, JoinEndedNote>();

  constructor(facts: FindingContext) {
    this.facts = facts;
  }

  onNote(_node: NodeIndex, note: ControllerNote): void {
    if (note.kind === 'evicted') {
      const how = `evicted at ${moment(this.facts.view.now)} after ${duration(note.silentFor / 1000)} of silence`;
      this.evicted.set(`${note.node}/${note.incarnation}`, how);
    } else if (note.kind === 'join-ended') {
      if (note.remedy === '') this.refused.delete(note.node);
      else this.refused.set(note.node, note);
    }
  }

  list(): readonly NonMember[] {
    const { view, absences } = this.facts;
    const configurations = [...clusterConfigurations(view).values()];
    const found: NonMember[] = [];
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = view.isMember(node) && view.isUp(node) ? asMember(view.state(node)) : undefined;
      if (state === undefined) continue;
      const { incarnation } = state.durable;
      // A node that an operator switched off needs no attention, unless the cluster has since evicted it.
      if (absences.isStartedByRecovery(node) && !this.evicted.has(`${node}/${incarnation}`)) continue;
      const isMember = ({ members }: Configuration): boolean =>
        members.some((member) => member.id === node && member.incarnation === incarnation);
      if (configurations.some(isMember)) continue;
      const listing = configurations.find(({ members }) => members.some(({ id }) => id === node));
      found.push({ node: view.name(node), ...this.describe(node, state, listing) });
    }
    return found;
  }

  /**
   * Explains why a node is not a member. `listing` is the configuration that still contains its incarnation
   * from before a disk loss, if there is one.
   */
  private describe(
    node: NodeIndex,
    state: MemberState,
    listing: Configuration | undefined,
  ): Omit<NonMember, 'node'> {
    const { view } = this.facts;
    const name = view.name(node);
    const controller = asController(view.state(node));
    const { incarnation, removed } = state.durable;
    const how = this.evicted.get(`${node}/${incarnation}`);
    if (how !== undefined || removed || (controller !== undefined && controller.cluster !== 0)) {
      const joins = controller === undefined ? ', then join it' : ': it joins';
      const hint = `Stop it; or wipe its disk and start it${joins} as a new member.`;
      return { status: 'removed', found: how ?? 'removed from the cluster', remedy: hint };
    }
    const status = 'never-joined';
    if (listing !== undefined) {
      const joins = controller === undefined ? 'join it' : 'let it join';
      const hint = this.hasQuorum(listing) ? `Remove ${name}, then ${joins} again.` : this.rebootstrapHint();
      return { status, found: `${name} has lost its disk`, remedy: hint };
    }
    const refused = this.refused.get(node);
    if (refused !== undefined)
      return { status, found: withNodeNames(refused.found, view), remedy: refused.remedy };
    const hint = controller === undefined ? 'Join it, or stop it.' : this.blankHint(controller);
    return { status, found: 'blank, and not joined', remedy: hint };
  }

  /**
   * Returns the advice for a cluster in which too many voters have lost their disks. The other members,
   * including learners, may hold the only copies of the data.
   */
  private rebootstrapHint(): string {
    const { view } = this.facts;
    const members = [...clusterConfigurations(view).values()].flatMap((each) => each.members);
    const holders = members.filter((member) => isActiveAs(asMember(view.state(member.id)), member));
    const disks = holders.length === 1 ? 'disk' : 'disks';
    const keep = ` Until then, keep the ${disks} of ${this.facts.names(holders.map(({ id }) => id))}: nobody else has the data.`;
    return `Too many voters have lost their disks, so nothing can be changed: bootstrap a new cluster from a backup.${holders.length === 0 ? '' : keep}`;
  }

  /** Whether enough voters still have their disks to change the configuration. */
  private hasQuorum({ members }: Configuration): boolean {
    const lost = members.filter((member) => {
      const state = asMember(this.facts.view.state(member.id));
      return member.suffrage === 'voter' && state !== undefined && !isActiveAs(state, member);
    });
    return votersOf(members).length - lost.length >= majorityOf(members);
  }

  /**
   * Returns the advice for a blank controller. No cluster can be bootstrapped if there are fewer controllers
   * than `bootstrapExpect`.
   */
  private blankHint({ fixed }: ControllerState): string {
    const { view } = this.facts;
    const { bootstrapExpect } = fixed.settings.discovery;
    const controllers = memberNodes(view).length;
    return controllers < bootstrapExpect
      ? `Start more controllers, or lower bootstrapExpect: it is ${bootstrapExpect}, and there are ${controllers}.`
      : 'Check its seeds and its network: it joins the first cluster that it finds.';
  }
}
