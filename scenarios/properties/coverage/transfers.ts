import type { Micros } from '../../../sim/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import { transferWithin } from '../bounds.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { sometimes } from './coverage.ts';
import { canExchange } from '../availability/conditions.ts';

const INTERRUPTED = sometimes(
  'transfer-interrupted',
  'The leader or the target crashes, or they lose contact, during a leadership transfer.',
  ['S0.7'],
);

/** Returns the family with the coverage property for faults that interrupt a leadership transfer. */
export function transferCoverage(context: ClusterContext): ClusterFamily {
  return {
    name: 'transfers-seen',
    properties: [INTERRUPTED],
    monitor: (view, report) => new TransferCoverage(transferWithin(context.options), view, report),
  };
}

/** A leadership transfer in progress. */
interface ActiveTransfer {
  readonly leader: number;
  readonly target: number;
  readonly term: number;
  /** The true time by which the transfer ends, unless its leader is delayed. */
  readonly until: Micros;
}

/**
 * Tracks the transfers in progress, of which there is rarely more than one, and counts their interruptions.
 */
class TransferCoverage implements ClusterMonitor {
  private readonly timeout: Micros;
  private readonly view: View;
  private readonly report: Reporter;
  private open: ActiveTransfer[] = [];

  constructor(timeout: Micros, view: View, report: Reporter) {
    this.timeout = timeout;
    this.view = view;
    this.report = report;
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'transfer-started') {
      this.open = this.open.filter(({ leader }) => leader !== node);
      // A target that is unreachable from the start does not count.
      if (!canExchange(this.view, node, note.target)) return;
      const until = this.view.now + this.timeout;
      this.open.push({ leader: node, target: note.target, term: note.term, until });
    } else if (note.kind === 'leadership-gained' && this.open.length > 0) {
      this.open = this.open.filter(({ term }) => term >= note.term);
    }
  }

  onStop(node: number): void {
    if (this.open.length === 0) return;
    this.end((each) => each.leader === node || each.target === node);
  }

  onConditions(): void {
    if (this.open.length === 0) return;
    this.end((each) => !canExchange(this.view, each.leader, each.target));
  }

  private end(interrupted: (each: ActiveTransfer) => boolean): void {
    this.open = this.open.filter((each) => {
      if (!this.isInProgress(each)) return false;
      if (!interrupted(each)) return true;
      this.report.exercise(INTERRUPTED.id);
      return false;
    });
  }

  /**
   * Returns whether a leadership transfer is still in progress. If its leader has just crashed, it counts as
   * in progress until its timeout.
   */
  private isInProgress({ leader, target, term, until }: ActiveTransfer): boolean {
    const state = asMember(this.view.state(leader));
    if (state === undefined) return this.view.now <= until;
    const { role, durable } = state;
    const transfer = role.kind === 'leader' || role.kind === 'follower' ? role.transfer : null;
    return transfer?.target === target && (role.kind === 'follower' || durable.term === term);
  }
}
