import { listControllers, listMembers } from '../../../core/controller/index.ts';
import type { ClusterEvent, ControllerState } from '../../../core/controller/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { Reporter, View } from '../cluster.ts';
import { idsOf } from './expected-events.ts';

/** The last report about the members, from one disk. */
interface Told {
  readonly incarnation: number;
  /** Of the node: so often it had been started. */
  readonly starts: number;
  readonly index: number;
  /** Sorted. */
  readonly ids: readonly number[];
}

/**
 * Whether no controller reports an older state than before. It compares events with events alone, not with what a
 * controller considers committed.
 */
export class Remembered {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly told: (Told | undefined)[] = [];
  private readonly looked: ControllerState['view'][] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.told.push(undefined);
      this.looked.push(null);
    }
  }

  /** A controller has reported members. */
  heard(node: number, { index, peers }: ClusterEvent): void {
    const incarnation = asController(this.view.state(node))?.raft.durable.incarnation ?? -1;
    const starts = this.view.starts(node);
    const before = this.on(node, incarnation);
    const now = {
      incarnation,
      starts,
      index: index ?? -1,
      ids: (peers ?? []).map(({ id }) => id).sort((a, b) => a - b),
    };
    this.told[node] = now;
    if (before === undefined) return;
    if (before.starts !== starts) this.report.exercise('membership-remembered');
    if (now.index >= before.index) return;
    const told = ({ index: at, ids }: Told): string => `members.changed at ${at}: ${ids.join(' ')}`;
    this.wrong(node, 'reports older members than it reported before', told(before), told(now));
  }

  /** All that a step has reported is told: what it lists is that. */
  look(node: number, state: ControllerState): void {
    if (this.looked[node] === state.view) return;
    this.looked[node] = state.view;
    const { removed, incarnation } = state.raft.durable;
    const listed = listControllers(state);
    if (removed) {
      this.report.exercise('membership-remembered');
      const members = listMembers(state);
      if (listed.length + members.length > 0)
        this.wrong(
          node,
          'knows that it was removed, and lists members',
          'none',
          `${idsOf(listed)} / ${idsOf(members)}`,
        );
      return;
    }
    const expected = this.on(node, incarnation)?.ids ?? [];
    if (listed.length === expected.length && expected.every((id) => listed.some((line) => line.id === id)))
      return;
    this.wrong(node, 'lists other members than it has reported', expected.join(' '), idsOf(listed));
  }

  /** The last report from that disk. */
  private on(node: number, incarnation: number): Told | undefined {
    const told = this.told[node];
    return told?.incarnation === incarnation ? told : undefined;
  }

  private wrong(node: number, what: string, expected: string, seen: string): void {
    const message = `${this.view.name(node)} ${what}.`;
    this.report.violate('membership-remembered', { node, message, expected, seen });
  }
}
