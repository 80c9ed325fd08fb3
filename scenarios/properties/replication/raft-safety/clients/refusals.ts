// Properties: refused-has-no-effect.
import type { Refusal } from '../../../../../core/raft/index.ts';
import { describeEntry } from '../../../tracking/log-reading.ts';
import type { CommittedLog } from '../commitment/committed-log.ts';
import type { ReferenceStateMachine } from '../replicas/reference-state-machine.ts';
import type { SafetyContext } from '../safety-context.ts';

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
 * committed but must not take effect. A retry of the same command has its own entry, and is not affected.
 */
export class Refusals {
  private readonly safety: SafetyContext;
  private readonly committed: CommittedLog;
  private readonly reference: ReferenceStateMachine;
  /**
   * By index: the refused entries that are not committed. They are checked and dropped when that index is
   * committed.
   */
  private readonly open = new Map<number, RefusedEntry[]>();

  constructor(safety: SafetyContext, committed: CommittedLog, reference: ReferenceStateMachine) {
    this.safety = safety;
    this.committed = committed;
    this.reference = reference;
  }

  /**
   * Records the refusal of a request that writes. `attempt` is the entry that the member appended for it, if
   * any.
   */
  onRefusal(node: number, reason: Refusal, attempt: Attempt | undefined): void {
    this.safety.exercised['refused-has-no-effect'].add();
    if (reason === 'UNKNOWN_OUTCOME') return;
    if (attempt === undefined || attempt.index < this.committed.first) return;
    const refused = { node, term: attempt.term, reason, event: this.safety.view.events };
    if (attempt.index <= this.committed.last) {
      this.check(attempt.index, refused);
      return;
    }
    const others = this.open.get(attempt.index);
    if (others === undefined) this.open.set(attempt.index, [refused]);
    else others.push(refused);
  }

  /**
   * Checks the refused entries at `index`, which has been committed and applied to the reference state
   * machine.
   */
  onCommit(index: number): void {
    if (this.open.size === 0) return;
    const refused = this.open.get(index);
    if (refused === undefined) return;
    this.open.delete(index);
    for (const each of refused) this.check(index, each);
  }

  private check(index: number, { node, term, reason, event }: RefusedEntry): void {
    const entry = this.committed.at(index);
    if (entry?.term !== term) return;
    const bySession = reason === 'SESSION_EXPIRED' || reason === 'STALE_SEQUENCE';
    if (bySession && this.reference.at(index)?.result === undefined) return;
    this.safety.violate(
      'refused-has-no-effect',
      node,
      `${this.safety.name(node)} has definitely refused a request (${reason}), but the entry that was appended for it is committed at ${index}.`,
      bySession
        ? 'a command that takes no effect'
        : `no entry of term ${term} at ${index}, or UNKNOWN_OUTCOME`,
      describeEntry(entry, this.safety),
      -1,
      [event],
    );
  }
}
