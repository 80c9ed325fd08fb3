import type { Micros } from '../../../sim/index.ts';
import { transferWithin } from '../bounds.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { sometimes } from '../declaration.ts';
import { canExchange } from '../availability/conditions.ts';
import { Checker, familyOf } from '../checker.ts';
import { transferOf } from '../transfers/transfer-deadline.ts';

const INTERRUPTED = sometimes(
  'transfer-interrupted',
  'The leader or the target crashes, or they lose contact, during a leadership transfer.',
  ['S0.7'],
);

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
class TransferCoverage extends Checker {
  private open: ActiveTransfer[] = [];

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'transfer-started') {
      this.open = this.open.filter(({ leader }) => leader !== node);
      // A target that is unreachable from the start does not count.
      if (!canExchange(this.view, node, note.target)) return;
      const until = this.view.now + transferWithin(this.context.options);
      this.open.push({ leader: node, target: note.target, term: note.term, until });
    } else if (note.kind === 'leadership-gained' && this.open.length > 0) {
      this.open = this.open.filter(({ term }) => term >= note.term);
    }
  }

  onStop(node: number): void {
    this.end((each) => each.leader === node || each.target === node);
  }

  onConditions(): void {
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
    const state = this.stateOf(leader);
    if (state === undefined) return this.view.now <= until;
    return (
      transferOf(state)?.target === target && (state.role.kind === 'follower' || state.durable.term === term)
    );
  }
}

/** The family with the coverage property for faults that interrupt a leadership transfer. */
export const transferCoverage = familyOf('transfers-seen', [INTERRUPTED], TransferCoverage);
