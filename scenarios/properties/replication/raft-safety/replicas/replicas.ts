import type { ClusterSnapshot, MemberState, StateMachine } from '../../../cluster.ts';
import { describeConfiguration } from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';
import { agrees, sameMachine } from './reference-state-machine.ts';

type Sessions = ClusterSnapshot['sessions'];

/**
 * Checks that a member's state machine (state-digest) and client sessions (exactly-once) equal the result of applying
 * the committed log. So do a snapshot's state, sessions and configuration (snapshot-fold, snapshot-sessions and
 * snapshot-configuration), and it never replaces a newer one. Nothing uncommitted is applied (state-machine-safety). No
 * fault exempts it, but an index for which the monitor has no reference state is not compared.
 */
export class Replicas extends SafetyChecker {
  /**
   * By node: the index of a snapshot that it saved before the monitor knew that index to be committed. A step can commit,
   * apply and save, and the monitor sees the save before the commit.
   */
  private readonly early: number[] = [];

  /** Checks a member's state machine after it has applied entries, or, without `before`, has started from its snapshot. */
  checkApplied(node: number, before: MemberState | undefined, after: MemberState): void {
    const { applied, machine, sessions } = after.replica;
    const expected = this.safety.reference.at(applied);
    if (expected === undefined) return this.checkCommitted(node, applied);
    this.exercised['state-digest'].add();
    const from = before && this.safety.reference.at(before.replica.applied);
    const retried = from !== undefined && expected.suppressed > from.suppressed;
    if (retried || expected.sessions.length > 0) this.exercised['exactly-once'].add();
    if (!sameMachine(expected.machine, machine))
      this.violate(retried ? 'exactly-once' : 'state-digest', node, {
        message: retried
          ? `A retry has taken effect on ${this.name(node)}, which has applied up to ${applied}.`
          : `The replicated state of ${this.name(node)} at ${applied} is not what the committed log produces.`,
        expected: describeMachine(expected.machine),
        seen: describeMachine(machine),
      });
    else if (!agrees(expected.sessions, sessions))
      this.violate('exactly-once', node, {
        message: `The client sessions of ${this.name(node)} at ${applied} are not those that the committed log produces: a retry would be treated as new, or a new command as a retry.`,
        expected: describeSessions(expected.sessions, sessions),
        seen: describeSessions(sessions, expected.sessions),
      });
  }

  /** Checks a new snapshot on a disk. `before` is undefined if the disk was blank. */
  checkSnapshot(node: number, before: ClusterSnapshot | undefined, after: ClusterSnapshot): void {
    const { index, machine, sessions, configuration } = after;
    if (before !== undefined && index < before.index)
      this.violate('snapshot-fold', node, {
        message: `${this.name(node)} replaces its snapshot with an older one.`,
        expected: `at least index ${before.index}`,
        seen: `index ${index}`,
      });
    if (index > this.committed.last) this.early[node] = index;
    const expected = this.safety.reference.at(index);
    if (expected === undefined) return;
    const snapshot = `The snapshot of ${this.name(node)} at ${index}`;
    this.exercised['snapshot-fold'].add();
    const term = this.committed.at(index)?.term ?? after.term;
    if (term !== after.term || !sameMachine(expected.machine, machine))
      this.violate('snapshot-fold', node, {
        message: `${snapshot} is not what the committed log produces.`,
        expected: `${describeMachine(expected.machine)}, in term ${term}`,
        seen: `${describeMachine(machine)}, in term ${after.term}`,
      });
    if (expected.sessions.length > 0) this.exercised['snapshot-sessions'].add();
    if (!agrees(expected.sessions, sessions))
      this.violate('snapshot-sessions', node, {
        message: `${snapshot} does not hold the client sessions of that index.`,
        expected: describeSessions(expected.sessions, sessions),
        seen: describeSessions(sessions, expected.sessions),
      });
    const inForce = this.committed.configurationAt(index);
    if (inForce === undefined) return;
    this.exercised['snapshot-configuration'].add();
    if (agrees(inForce, configuration)) return;
    this.violate('snapshot-configuration', node, {
      message: `${snapshot} does not hold the configuration in force there.`,
      expected: describeConfiguration(inForce, this.safety),
      seen: describeConfiguration(configuration, this.safety),
    });
  }

  /** Checks, once a member's step has completed, that it has committed all entries in the snapshot that it saved. */
  onRelease(node: number): void {
    this.checkCommitted(node, this.early[node] ?? 0);
    this.early[node] = 0;
  }

  private checkCommitted(node: number, index: number): void {
    if (index <= this.committed.last) return;
    this.violate('state-machine-safety', node, {
      message: `${this.name(node)} has applied index ${index}, which no node has committed.`,
      expected: `nothing applied beyond ${this.committed.last}`,
      seen: `applied up to ${index}`,
    });
  }
}

/** Formats the sessions that are different or missing in `others`. */
function describeSessions(sessions: Sessions, others: Sessions): string {
  const different = sessions.filter(
    (session) => !others.some((other) => describeSession(session) === describeSession(other)),
  );
  return `sessions {${different.map(describeSession).join(', ')}}`;
}

function describeSession({ id, sequence, result, usedAt }: Sessions[number]): string {
  return `${id}: number ${sequence} at ${usedAt}${result ? `, returned ${JSON.stringify(result)}` : ''}`;
}

function describeMachine({ store, audited }: StateMachine): string {
  return `values [${store.join(', ')}], ${audited} changes of status`;
}
