// Properties: state-machine-safety, state-digest, snapshot-fold, snapshot-sessions, snapshot-configuration,
//   exactly-once.
import type { ClusterSnapshot, MemberState, StateMachine } from '../../../cluster.ts';
import { describeConfiguration, sameMembers, sameRemoved } from '../../../tracking/log-reading.ts';
import type { CommittedLog } from '../commitment/committed-log.ts';
import { digestOfMachine, digestOfSessions } from './reference-state-machine.ts';
import type { ReferenceStateMachine, SessionLike } from './reference-state-machine.ts';
import type { SafetyId } from '../properties.ts';
import type { SafetyContext } from '../safety-context.ts';

/** Checks that the members' state machines and snapshots equal the result of applying the committed log. */
export class Replicas {
  private readonly safety: SafetyContext;
  private readonly committed: CommittedLog;
  private readonly reference: ReferenceStateMachine;

  constructor(safety: SafetyContext, committed: CommittedLog, reference: ReferenceStateMachine) {
    this.safety = safety;
    this.committed = committed;
    this.reference = reference;
  }

  /**
   * By node: the index of a snapshot that it saved before the monitor knew that index to be committed. It is
   * checked when the step completes.
   */
  private readonly early: (number | undefined)[] = [];

  /**
   * Checks a member's state machine after it has applied entries, or has started from its snapshot (`before`
   * is then undefined).
   */
  checkApplied(node: number, before: MemberState | undefined, after: MemberState): void {
    const { applied, machine, sessions } = after.replica;
    const checkpoint = this.reference.at(applied);
    if (checkpoint === undefined) {
      if (applied > this.committed.last) this.reportUncommitted(node, applied);
      return;
    }
    this.safety.exercised['state-digest'].add();
    const from = before === undefined ? undefined : this.reference.at(before.replica.applied);
    const retried = from !== undefined && checkpoint.suppressed > from.suppressed;
    if (retried || checkpoint.sessions !== EMPTY_SESSIONS) this.safety.exercised['exactly-once'].add();
    if (digestOfMachine(machine) !== checkpoint.machine) {
      this.reportDifference(node, applied, retried ? 'exactly-once' : 'state-digest', machine);
    } else if (digestOfSessions(sessions) !== checkpoint.sessions) {
      this.safety.violate(
        'exactly-once',
        node,
        `The client sessions of ${this.safety.name(node)} at ${applied} are not those that the committed log produces: a retry would be treated as new, or a new command as a retry.`,
        this.isLastCommitted(applied)
          ? `sessions ${describeSessions(this.reference.sessions, sessions)}`
          : 'the sessions that the committed log produces up to there',
        `sessions ${describeSessions(sessions, this.reference.sessions)}`,
      );
    }
  }

  /** Checks a new snapshot on a disk. `before` is undefined if the disk was blank. */
  checkSnapshot(node: number, before: ClusterSnapshot | undefined, after: ClusterSnapshot): void {
    if (before !== undefined && after.index < before.index) {
      this.safety.violate(
        'snapshot-fold',
        node,
        `${this.safety.name(node)} replaces its snapshot with an older one.`,
        `at least index ${before.index}`,
        `index ${after.index}`,
      );
    }
    const checkpoint = this.reference.at(after.index);
    if (checkpoint === undefined) {
      // A step can commit, apply and save, and the monitor sees the save before the commit.
      if (after.index > this.committed.last) this.early[node] = after.index;
      return;
    }
    this.safety.exercised['snapshot-fold'].add();
    const term = this.committed.at(after.index)?.term ?? after.term;
    if (term !== after.term || digestOfMachine(after.machine) !== checkpoint.machine) {
      const [expected, seen] =
        term === after.term
          ? [this.formatReference(after.index), describeMachine(after.machine)]
          : [`term ${term}, that of the committed entry at ${after.index}`, `term ${after.term}`];
      this.safety.violate(
        'snapshot-fold',
        node,
        `The snapshot of ${this.safety.name(node)} at ${after.index} is not what the committed log produces.`,
        expected,
        seen,
      );
    }
    if (checkpoint.sessions !== EMPTY_SESSIONS) this.safety.exercised['snapshot-sessions'].add();
    if (digestOfSessions(after.sessions) !== checkpoint.sessions) {
      this.safety.violate(
        'snapshot-sessions',
        node,
        `The snapshot of ${this.safety.name(node)} at ${after.index} does not hold the client sessions of that index.`,
        this.isLastCommitted(after.index)
          ? `sessions ${describeSessions(this.reference.sessions, after.sessions)}`
          : `the sessions that the committed log produces up to ${after.index}`,
        `sessions ${describeSessions(after.sessions, this.reference.sessions)}`,
      );
    }
    this.checkConfiguration(node, after);
  }

  private checkConfiguration(node: number, snapshot: ClusterSnapshot): void {
    const inForce = this.committed.configurationAt(snapshot.index);
    if (inForce === undefined) return;
    this.safety.exercised['snapshot-configuration'].add();
    const { configuration } = snapshot;
    const same =
      configuration.index === inForce.index &&
      sameMembers(configuration.members, inForce.members) &&
      sameRemoved(configuration.removed, inForce.removed);
    if (same) return;
    this.safety.violate(
      'snapshot-configuration',
      node,
      `The snapshot of ${this.safety.name(node)} at ${snapshot.index} does not hold the configuration in force there.`,
      describeConfiguration(inForce, this.safety),
      describeConfiguration(configuration, this.safety),
    );
  }

  private reportDifference(node: number, applied: number, property: SafetyId, machine: StateMachine): void {
    this.safety.violate(
      property,
      node,
      property === 'exactly-once'
        ? `A retry has taken effect on ${this.safety.name(node)}, which has applied up to ${applied}.`
        : `The replicated state of ${this.safety.name(node)} at ${applied} is not what the committed log produces.`,
      this.formatReference(applied),
      describeMachine(machine),
    );
  }

  /**
   * Checks, once a member's step has completed, that the step really committed all entries in the snapshot
   * that it saved.
   */
  onRelease(node: number): void {
    const index = this.early[node];
    if (index === undefined) return;
    this.early[node] = undefined;
    if (index > this.committed.last) this.reportUncommitted(node, index);
  }

  private reportUncommitted(node: number, index: number): void {
    this.safety.violate(
      'state-machine-safety',
      node,
      `${this.safety.name(node)} has applied index ${index}, which no node has committed.`,
      `nothing applied beyond ${this.committed.last}`,
      `applied up to ${index}`,
    );
  }

  /** Of an earlier index, the reference has only a digest. */
  private formatReference(index: number): string {
    if (!this.isLastCommitted(index)) return 'the result of applying the committed log';
    return `values [${this.reference.store.join(', ')}], ${this.reference.records.audited} changes of status`;
  }

  private isLastCommitted(index: number): boolean {
    return index === this.committed.last;
  }
}

const EMPTY_SESSIONS = digestOfSessions([]);

/** Formats the sessions that are different or missing in `others`. */
function describeSessions(sessions: readonly SessionLike[], others: readonly SessionLike[]): string {
  const known = new Set(others.map(describeSession));
  return `{${sessions
    .map(describeSession)
    .filter((text) => !known.has(text))
    .join(', ')}}`;
}

function describeSession({ id, sequence, result, usedAt }: SessionLike): string {
  const suffix = result === undefined ? '' : `, returned ${JSON.stringify(result)}`;
  return `${id}: number ${sequence} at ${usedAt}${suffix}`;
}

function describeMachine({ store, audited }: StateMachine): string {
  return `values [${store.join(', ')}], ${audited} changes of status`;
}
