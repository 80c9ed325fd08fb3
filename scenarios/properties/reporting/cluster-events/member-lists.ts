import { listControllers, listMembers } from '../../../../core/controller/index.ts';
import type { ControllerState } from '../../../../core/controller/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import { Checker } from '../../checker.ts';
import type { NodeState, Note } from '../../cluster.ts';
import { memberOf, settledConfiguration } from '../../tracking/log-reading.ts';
import { idsOf } from './expected-events.ts';

/**
 * Checks the members that a controller lists. No fault exempts it.
 *
 * - membership-remembered: they are those of its last `members.changed` event, and no such event is older than an earlier one
 *   from the same disk. It compares events only with events, and not with what the controller considers committed.
 * - listed-members: the list has each committed member once, in order of id, and otherwise only connected non-voters.
 */
export class MemberLists extends Checker {
  readonly stepsOf = ['raft', 'view'];
  /** By node: its last `members.changed` event, with the incarnation that has reported it. */
  private readonly reports: { readonly incarnation: number; readonly index: number; readonly ids: string }[] =
    [];
  private readonly checkedViews: ControllerState['view'][] = [];

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    const [was, is] = [asController(before), asController(after)];
    // The events of the previous step have all been reported by now.
    if (was !== undefined) this.checkRemembered(node, was);
    if (is !== undefined && was?.view !== is.view) this.checkListed(node, is);
  }

  onNote(node: number, note: Note): void {
    if (note.kind !== 'cluster-event' || note.event.eventType !== 'members.changed') return;
    const [{ index = -1, peers = [] }, earlier] = [note.event, this.reports[node]];
    const latest = { incarnation: this.stateOf(node)?.durable.incarnation ?? -1, index, ids: idsOf(peers) };
    this.reports[node] = latest;
    if (earlier?.incarnation !== latest.incarnation) return;
    this.report.exercise('membership-remembered');
    if (index >= earlier.index) return;
    this.blame('membership-remembered', node, 'reports older members than it reported before', {
      expected: `members.changed at ${earlier.index}: ${earlier.ids}`,
      seen: `members.changed at ${index}: ${latest.ids}`,
    });
  }

  onEnd(): void {
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const state = asController(this.view.state(node));
      if (state !== undefined) this.checkRemembered(node, state);
    }
  }

  private checkRemembered(node: number, state: ControllerState): void {
    if ((this.checkedViews[node] ?? null) === state.view) return;
    this.checkedViews[node] = state.view;
    const { removed, incarnation } = state.raft.durable;
    const last = this.reports[node];
    const expected = !removed && last?.incarnation === incarnation ? last.ids : '';
    const seen = idsOf([...listControllers(state), ...(removed ? listMembers(state) : [])]);
    if (removed || expected !== '') this.report.exercise('membership-remembered');
    if (seen === expected) return;
    const deed = removed
      ? 'knows that it was removed, but still lists members'
      : 'lists different members than it has reported';
    this.blame('membership-remembered', node, deed, { expected: expected || 'none', seen });
  }

  private checkListed(node: number, state: ControllerState): void {
    const configuration = settledConfiguration(state);
    if (configuration.members.length === 0 || state.raft.durable.removed) return;
    this.report.exercise('listed-members');
    const format = (id: number, votes: boolean): string => `${this.name(id)}${votes ? '' : ' (non-voter)'}`;
    const expected = configuration.members
      .toSorted((a, b) => a.id - b.id)
      .map(({ id, suffrage }) => format(id, suffrage === 'voter'))
      .join(' ');
    const seen = listMembers(state)
      .filter(
        ({ id, isVoter, isConnected }) =>
          memberOf(configuration, id) !== undefined || isVoter || !isConnected,
      )
      .map(({ id, isVoter }) => format(id, isVoter))
      .join(' ');
    if (seen !== expected) this.blame('listed-members', node, 'lists the wrong members', { expected, seen });
  }
}
