// Properties: refused-has-no-effect.
import type { Refusal } from '../../../../../core/raft/index.ts';
import { describeEntry } from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';

/** The index and term of the entry that a member appended for one request. No other entry ever has both. */
export interface Attempt {
  readonly index: number;
  readonly term: number;
}

/** An appended entry whose request was definitely refused. */
interface RefusedEntry {
  readonly node: number;
  readonly term: number;
  readonly reason: Refusal;
  /** The number of the event in which it was refused. */
  readonly event: number;
}

/**
 * Checks refused-has-no-effect. A refusal other than UNKNOWN_OUTCOME tells the client that its request had no
 * effect, so the entry that was appended for it must never be committed. After a session error, it may be
 * committed but must not take effect. A retry of the same command has its own entry, and is not affected. A forwarded
 * request is exempt once the network has delivered it twice, because a leader keeps no record of those.
 */
export class Refusals extends SafetyChecker {
  /**
   * By index: the refused entries that are not committed. They are checked and dropped when that index is
   * committed.
   */
  private readonly open = new Map<number, RefusedEntry[]>();

  /**
   * Records the refusal of a request that writes. `attempt` is the entry that the member appended for it, if
   * any.
   */
  onRefusal(node: number, reason: Refusal, attempt: Attempt | undefined): void {
    this.exercised['refused-has-no-effect'].add();
    if (reason === 'UNKNOWN_OUTCOME') return;
    if (attempt === undefined || attempt.index < this.committed.first) return;
    const refused = { node, term: attempt.term, reason, event: this.safety.view.events };
    if (attempt.index <= this.committed.last) this.check(attempt.index, refused);
    else this.open.getOrInsert(attempt.index, []).push(refused);
  }

  /**
   * Checks the refused entries at `index`, which has been committed and applied to the reference state
   * machine.
   */
  onCommit(index: number): void {
    if (this.open.size === 0) return;
    for (const each of this.open.get(index) ?? []) this.check(index, each);
    this.open.delete(index);
  }

  private check(index: number, { node, term, reason, event }: RefusedEntry): void {
    const entry = this.committed.at(index);
    if (entry?.term !== term) return;
    const bySession = reason === 'SESSION_EXPIRED' || reason === 'STALE_SEQUENCE';
    if (bySession && this.safety.reference.at(index)?.result === undefined) return;
    this.violate('refused-has-no-effect', node, {
      message: `${this.name(node)} has definitely refused a request (${reason}), but the entry that was appended for it is committed at ${index}.`,
      expected: bySession
        ? 'a command that takes no effect'
        : `no entry of term ${term} at ${index}, or UNKNOWN_OUTCOME`,
      seen: describeEntry(entry, this.safety),
      evidence: [event],
    });
  }
}
