import { isLeader, termAt } from '../../../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../../../core/raft/index.ts';
import type { NodeIndex } from '../../../../sim/index.ts';
import type { HealthNotice } from '../../health/health-notice.ts';
import type { Resumption } from '../../member/member-types.ts';
import { StartError } from '../../start-error.ts';
import type { BatchId, PausableRun, Settle, Waiting } from './batch-run.ts';
import { Consultation, WARNING_MS } from './consultation.ts';
import type { ConsultationPort } from './consultation.ts';
import type { FailedBatch, Failures } from './failure-record.ts';
import { Finality } from './finality.ts';
import type { Release } from './finality.ts';
import { LeaderProgress } from './leader-progress.ts';
import type { Progress } from './leader-progress.ts';
import { OutcomeEntries, canAppend } from './outcome-entries.ts';
import type { OutcomeRequest } from './outcome-entries.ts';
import { OwnFailures } from './own-failures.ts';
import type { FailureReport, PeerReports } from './peer-reports.ts';

/** The services of a member that {@link OutcomeCheck} uses. */
export interface OutcomePort extends ConsultationPort {
  /** Returns the key of the batch that follows a log index, at which the machine has this state. */
  keyAfter(index: number, state: unknown): number;
  /** Returns the key of the oldest batch that may be applied again. */
  oldestKey(): number;
  nameOf(node: NodeIndex): string;
  submit(request: Resumption | OutcomeRequest): void;
  log(line: string): void;
}

/** The interval at which a waiting batch is tried again, in milliseconds. A report ends the wait at once. */
const RETRY_MS = 50;

/** The interval at which new failures are stored, and at which a leader sends them, logs its successes, or tries to hand over. */
const TICK_MS = 500;

/** How long after a failure further ones are expected, in milliseconds. */
const EXPECTATION_MS = 10_000;

const DIFFERENCE =
  'this member has applied a command that has failed in the cluster, so its state differs from that of the others';

const MANUAL = 'docs/real-machines/raft.md#upgrade-your-service';

/**
 * Makes sure that a command has the same outcome on all members, and that a client learns only an outcome that is final.
 *
 * A command has failed if the log says so. A leader for which one throws appends a failure entry, and completes the batch
 * once that is committed. Its followers apply a batch only after it. If a command of an earlier leader throws, or the log
 * has no entry for one that does, a member asks the others what they have settled.
 *
 * A success normally reaches the client at once, and the log later. So a leader for which an earlier leader's command throws
 * waits for all voters. While commands fail, that would follow each crash of a leader. Leaders therefore mark their entries
 * then, and commit a success entry before they respond, so that the next leader can decide alone.
 *
 * If the cluster's outcome is another than its own, a member is *suspended*: it applies and serves nothing more, but it
 * still stores entries and votes.
 */
export class OutcomeCheck {
  /** Why this member is suspended, or null if it is not. */
  suspension: string | null = null;
  /** Why it has waited for several seconds at a command that has thrown, although it is not suspended, or null. */
  stall: string | null = null;
  readonly failures: OwnFailures;
  readonly consultation: Consultation;
  readonly leader = new LeaderProgress();
  private readonly port: OutcomePort;
  private readonly peers: PeerReports;
  private readonly entries = new OutcomeEntries();
  private readonly finality = new Finality();
  private waiting: Waiting | null = null;
  /** The keys of the first batch that this process has run, and of the one after the last that it has completed. */
  private readonly applied = { from: Infinity, to: 0 };
  /** When a command has last thrown, or has been skipped. */
  private failedAt = -Infinity;
  /** The key up to which the record is about durable entries. The only voter applies an entry while it saves it. */
  private durable = 0;
  private snapshotIndex = 0;
  /** Whether the file may still cover batches whose place new ones have taken. */
  private isFileOutdated = false;
  private retry: NodeJS.Timeout | undefined;
  private ticks: NodeJS.Timeout | undefined;
  /** The key of the first failure that this leader has not sent yet. Followers of release 0.4.0 learn it only so. */
  private unsent: number | null = null;

  constructor(port: OutcomePort) {
    this.port = port;
    this.failures = new OwnFailures(
      () => port.raft().durable.incarnation,
      (next) => this.finality.finalBefore(next),
    );
    this.consultation = new Consultation(port);
    this.peers = this.consultation.peers;
  }

  /** Whether this member's state has the effect of a command that has failed, or lacks that of one that has not. */
  get differs(): boolean {
    return this.failures.differsAt !== null;
  }

  /** What this member, as the leader, adds to its appends. */
  get progress(): Progress {
    this.readLog();
    const failureEntry = Math.max(this.entries.lastIndex, this.port.raft().durable.log.baseIndex);
    return [this.finality.finalBefore(this.next), failureEntry, this.failures.loggedFrom];
  }

  /** Whether a command has failed recently, so that a leader logs the success of the others. */
  get expectsFailures(): boolean {
    return performance.now() - this.failedAt < EXPECTATION_MS;
  }

  /** Returns whether this leader may yet need a peer to try a batch of an earlier term, which that may have acknowledged. */
  awaits(peer: NodeIndex): boolean {
    const { role, replica } = this.port.raft();
    if (role.kind !== 'leader') return false;
    if (this.stall === null || this.waiting === null) return replica.applied < role.firstIndex;
    return this.consultation.missing(this.waiting.key).includes(peer);
  }

  start(): void {
    const { index, machine } = this.port.raft().durable.snapshot;
    const next = this.port.keyAfter(index, machine);
    this.snapshotIndex = index;
    if (index > 0) this.finality.onUnconfirmed(Math.min(this.failures.wasFinalBefore, next), next);
    this.failures.skipTo(next);
    this.failures.onRebuilt(Math.min(this.applied.from, next));
    if (this.failures.differsAt !== null) this.onDifference(this.failures.differsAt);
    this.ticks = setInterval(() => this.tick(), TICK_MS).unref();
  }

  /** Settles a batch from the log, or one that was fetched from the leader. */
  readonly settle: Settle = (batch, run) => {
    const { key, version, term, logsSuccess } = batch;
    this.readLog();
    if (this.differs) return false;
    const raft = this.port.raft();
    const logged = this.entries.at(key);
    const hasAppended = isLeader(raft) && term === raft.durable.term;
    const isOwn = hasAppended && version <= this.port.version;
    if (isOwn) this.forgetFrom(key);
    if (!this.mayRun(batch)) return this.wait(key, run, () => this.mayRun(batch));
    // Only a machine with a version promises that a command which throws changes nothing.
    const skips = version < this.port.version;
    // Another version could apply a command that has failed without a failure entry, so it first asks which have.
    const mustAsk = skips || logsSuccess === undefined || key < this.leader.loggedFrom;
    const known = logged ?? (isOwn ? undefined : this.knownFailures(batch, !mustAsk));
    if (known === undefined && !hasAppended && mustAsk) {
      // A leader of release 0.4.0 may have reported such a failure, and forgotten it.
      const abstains = skips && logsSuccess === undefined;
      if (!this.consultation.mayTry(batch, !abstains && this.leader.hasRequested(key)))
        return this.wait(key, run, null, abstains);
      if (abstains && this.consultation.defers(batch, (text) => this.warn(text)))
        return this.wait(key, run, null, true);
    }
    const decides = (): boolean => isOwn || this.consultation.decides(batch, key < this.entries.statedBefore);
    const obstacle = run.continue({ known, skips, decides });
    if (run.failed.length > 0) this.failedAt = performance.now();
    if (obstacle?.kind === 'succeeded') {
      this.failures.record.add(key, known ?? []);
      this.onDifference(key);
      return false;
    }
    if (obstacle !== null) {
      this.wait(key, run, null, true);
      this.onUnexplained(batch, obstacle.error, known);
      return false;
    }
    const { failed } = run;
    if (failed.length > 0 && isLeader(raft) && term !== null) {
      if (logged === undefined && this.failures.at(key) === undefined) {
        this.port.submit({
          kind: 'log-outcome',
          term: raft.durable.term,
          statement: { failed: [key, failed] },
        });
        return this.wait(key, run, () => this.entries.at(key) !== undefined);
      }
      this.unsent ??= key;
    }
    if (failed.length > 0 && logged === undefined) this.failures.onUnlogged(key);
    if (logsSuccess === true || term === null) this.finality.onUnconfirmed(key, key + 1);
    this.failures.record.add(key, failed);
    this.applied.to = key + 1;
    this.endWait();
    return true;
  };

  /**
   * Settles a batch from the member's own journal, before it starts.
   *
   * @throws {StartError} if a command throws that has succeeded before
   */
  readonly replay: Settle = ({ key }, run) => {
    this.applied.from = Math.min(this.applied.from, key);
    if (this.differs) return true;
    const obstacle = run.continue({
      known: this.failures.at(key),
      skips: this.port.version > 0,
      decides: () => true,
    });
    if (obstacle?.kind === 'succeeded') this.failures.differsAt = key;
    if (obstacle?.kind !== 'thrown') return true;
    throw new StartError(
      `apply has thrown "${obstacle.error}" for a stored command that has succeeded before. The folder is intact: start a version of the service that can apply that command (${MANUAL})`,
    );
  };

  /**
   * Calls `release` once it is known whether a client may get a result that has just been calculated. Calls are released
   * in their order.
   */
  whenFinal(release: Release): void {
    const { next, waiting } = this;
    this.readLog();
    if (this.suspension !== null || this.isInDoubt) release(false);
    else this.finality.hold(waiting?.hasChangedState === true ? waiting.key + 1 : next, next, release);
  }

  /** Asks a leader about the unconfirmed batches of this state, whose failure entries it may have discarded. */
  compareUnconfirmed(leader: NodeIndex): void {
    const from = this.finality.finalBefore(this.next);
    if (from < this.next) this.port.network.notify(leader, { kind: 'get-failures', round: 0, from });
  }

  onNotice(from: NodeIndex, notice: HealthNotice): void {
    if (notice.kind === 'get-failures') {
      if (from === this.port.raft().leader) this.leader.onRequest(notice.from);
      this.resumeIfReady();
      this.port.network.notify(from, this.report(notice.round, notice.from));
    }
    if (notice.kind !== 'failures') return;
    this.peers.add(from, notice);
    if (notice.round === 0) for (const failed of notice.failures.batches) this.compare(failed);
    if (this.waiting !== null) this.port.submit({ kind: 'resume' });
  }

  /** Must be awaited before each save. A snapshot of a state that differs must not outlast the knowledge of that. */
  beforeSave({ snapshot }: RaftState<MachineTypes>['durable']): Promise<void> | undefined {
    this.readLog();
    return this.differs && snapshot.index !== this.snapshotIndex ? this.failures.flush() : undefined;
  }

  /** Must be called whenever the member's whole state is durable. */
  onDurable(raft: RaftState<MachineTypes>): void {
    const { replica, durable } = raft;
    const next = this.port.keyAfter(replica.applied, replica.machine);
    const { record } = this.failures;
    this.readLog();
    this.entries.forgetBefore(next);
    // This must not wait for the first new batch, which may come from another leader.
    if (isLeader(raft) && this.suspension === null && termAt(durable.log, replica.applied) === durable.term)
      this.forgetFrom(next);
    record.advance(next);
    this.durable = record.to;
    // A leader's snapshot has taken the member past the batch.
    if (this.waiting !== null && next > this.waiting.key) {
      this.endWait();
      this.finality.dropAll();
    }
    if (durable.snapshot.index !== this.snapshotIndex) this.onSnapshot(raft);
    this.finality.releaseFinal(next);
    if (this.finality.isUnconfirmedFrom(this.entries.statedBefore, next)) this.logSuccesses();
    this.resumeIfReady();
  }

  /** Returns the failures among the batches that a state has applied, which a backup of that state needs. */
  failuresIn({ replica }: RaftState<MachineTypes>): Failures {
    return this.failures.record.before(this.port.keyAfter(replica.applied, replica.machine));
  }

  async close(): Promise<void> {
    clearTimeout(this.retry);
    clearInterval(this.ticks);
    if (this.durable > 0) void this.failures.flush(this.durable);
    await this.failures.close();
  }

  private get next(): number {
    const { applied, machine } = this.port.raft().replica;
    return this.port.keyAfter(applied, machine);
  }

  /** Whether an entry that is not committed yet gives another outcome to a batch that this member has applied. */
  private get isInDoubt(): boolean {
    return this.entries.pending.some(
      (failed) => this.hasApplied(failed[0]) && this.failures.contradicts(failed),
    );
  }

  private hasApplied(key: number): boolean {
    return key < Math.max(this.applied.to, this.next);
  }

  private readLog(): void {
    const raft = this.port.raft();
    this.entries.read(raft, this.compare);
    const known = this.leader.knownBefore(raft.durable.term, raft.commit);
    if (!this.differs) this.finality.confirm(Math.max(this.entries.settledBefore, known));
  }

  private onSnapshot(raft: RaftState<MachineTypes>): void {
    const { index, machine } = raft.durable.snapshot;
    this.snapshotIndex = index;
    this.failures.record.trim(this.port.oldestKey());
    this.failures.isStoreDue = true;
    if (isLeader(raft)) return;
    // It may be the leader's, with unconfirmed batches, and with other outcomes than the held results show.
    this.finality.dropAll();
    this.finality.onUnconfirmed(this.applied.to, this.port.keyAfter(index, machine));
    this.readLog();
  }

  private logSuccesses(): void {
    const raft = this.port.raft();
    if (!canAppend(raft) || this.suspension !== null || this.isInDoubt) return;
    const statement = { succeeded: [this.failures.loggedFrom, this.next] } as const;
    this.port.submit({ kind: 'log-outcome', term: raft.durable.term, statement });
  }

  /** Compares the final outcome of a batch with this member's own, if it has one. */
  private readonly compare = (failed: FailedBatch): void => {
    if (!this.failures.contradicts(failed)) return;
    this.failures.record.replace(...failed);
    if (this.hasApplied(failed[0])) this.onDifference(failed[0]);
  };

  /** Returns whether the log has nothing more to say about a batch, or about an earlier one. */
  private mayRun({ key, term }: BatchId): boolean {
    if (this.isFileOutdated || this.isInDoubt) return false;
    if (term === null || this.entries.at(key) !== undefined) return true;
    if (this.entries.pending.some(([each]) => each === key)) return false;
    const raft = this.port.raft();
    if (isLeader(raft)) return key < this.entries.settledBefore || key >= this.entries.statedBefore;
    return key < this.leader.knownBefore(raft.durable.term, raft.commit) || this.leader.hasRequested(key);
  }

  /** Nobody has settled a new entry. A record that says so is from before a recovery that has lost entries. */
  private forgetFrom(key: number): void {
    if (key >= this.failures.record.to) return;
    this.failures.record.forgetFrom(key);
    this.isFileOutdated = true;
    const onWritten = (): void => {
      this.isFileOutdated = false;
      this.resumeIfReady();
    };
    this.failures.flush().then(onWritten, onWritten);
  }

  /** Call it for a batch without a failure entry. `wouldBeLogged` if it has then succeeded once the leader has passed it. */
  private knownFailures({ key, term }: BatchId, wouldBeLogged: boolean): readonly number[] | undefined {
    const { leader, durable, commit } = this.port.raft();
    const isPassed = wouldBeLogged && key < this.leader.knownBefore(durable.term, commit);
    // The failure entry of a batch from a journal may have been discarded.
    const stated = isPassed || (term !== null && this.entries.covers(key)) ? [] : undefined;
    return this.failures.at(key) ?? stated ?? this.peers.failuresAt(key, leader);
  }

  /** Postpones a batch until `isReady` returns true, or without that, until the other members have reported on it. */
  private wait(
    key: number,
    { hasChangedState }: PausableRun,
    isReady: Waiting['isReady'],
    hasTried = false,
  ): false {
    const before =
      this.waiting?.key === key ? this.waiting : { key, since: performance.now(), hasWarned: false };
    this.waiting = { ...before, hasChangedState, isReady, hasTried };
    if (isReady === null) this.consultation.request(key);
    clearTimeout(this.retry);
    const ms = this.suspension === null ? RETRY_MS : TICK_MS;
    this.retry = setTimeout(() => this.port.submit({ kind: 'resume' }), ms).unref();
    return false;
  }

  private resumeIfReady(): void {
    const { waiting } = this;
    if (waiting?.isReady?.() !== true) return;
    // The attempt may not get as far as `settle`, and must then not be repeated at once.
    waiting.isReady = () => false;
    this.port.submit({ kind: 'resume' });
  }

  private endWait(): void {
    if (this.waiting === null || this.differs) return;
    if (this.waiting.hasWarned) this.port.log('this member applies commands again');
    clearTimeout(this.retry);
    this.waiting = null;
    this.suspension = null;
    this.stall = null;
  }

  /** Suspends the member if the command that has thrown has succeeded before, or only a newer version can tell. */
  private onUnexplained(
    { key, version, term }: BatchId,
    error: string,
    known: readonly number[] | undefined,
  ): void {
    const { waiting } = this;
    if (waiting === null) return;
    const raft = this.port.raft();
    const needed = term === null ? (this.peers.of(raft.leader)?.version ?? 0) : version;
    const isOverdue = performance.now() - waiting.since > WARNING_MS;
    if (known !== undefined) {
      // After a restart, the peers that know may be gone.
      if (key >= this.failures.record.to) this.failures.isStoreDue = true;
      this.failures.record.add(key, known);
      this.suspend(`apply has thrown "${error}" for a command that has succeeded before`);
    } else if (needed > this.port.version && (isOverdue || isLeader(raft))) {
      this.suspend(`apply has thrown "${error}" for a command of machineVersion ${needed}`);
    }
    if (known === undefined && !isOverdue) return;
    this.stall = `apply has thrown "${error}" for a command that an earlier leader with another version of the service may have acknowledged`;
    if (waiting.hasWarned) return;
    const missing = this.consultation.missing(key).map((peer) => this.port.nameOf(peer));
    if (this.suspension === null && (!isLeader(raft) || missing.length === 0)) return;
    waiting.hasWarned = true;
    if (this.suspension !== null)
      this.warnOfSuspension('restart it with a version of the service that can apply that one');
    else
      this.warn(
        `${this.stall}. The cluster applies no further commands until all voters have tried it: start or replace ${missing.join(' and ')}, with the same version as before, or the command can be lost`,
      );
  }

  private onDifference(key: number): void {
    this.failures.differsAt = Math.min(key, this.failures.differsAt ?? key);
    this.failures.isStoreDue = true;
    if (this.suspension === DIFFERENCE) return;
    this.waiting = null;
    this.suspend(DIFFERENCE);
    this.warnOfSuspension('restart it with a higher machineVersion, and replace it if it stays suspended');
  }

  private suspend(reason: string): void {
    if (this.suspension === null) this.notifyLeader();
    this.suspension = reason;
    this.finality.dropAll();
  }

  private notifyLeader(): void {
    this.port.network.notify(this.port.raft().leader, { kind: 'suspended' });
  }

  private tick(): void {
    const { unsent, failures } = this;
    if (unsent !== null) {
      const report = this.report(0, unsent);
      for (const peer of this.port.network.heard()) this.port.network.notify(peer, report);
      this.unsent = report.failures.to < failures.record.to ? report.failures.to : null;
    }
    this.readLog();
    if (this.applied.to > this.entries.statedBefore && this.next > this.entries.statedBefore)
      this.logSuccesses();
    if (failures.isStoreDue) void failures.flush(this.durable);
    if (this.suspension === null) return;
    if (isLeader(this.port.raft())) this.handOver();
    else this.notifyLeader();
  }

  private handOver(): void {
    const target = this.differs ? null : this.consultation.successor(this.next);
    if (target !== undefined) this.port.handOver(target);
  }

  private report(round: number, from: number): FailureReport {
    const { next, suspension } = this;
    const { record } = this.failures;
    record.advance(next);
    const isWaiting = this.waiting?.hasTried === true;
    return {
      kind: 'failures',
      round,
      version: this.port.version,
      next,
      state: suspension === null ? (isWaiting ? 'waiting' : 'running') : 'suspended',
      failures: record.excerpt(from),
    };
  }

  private warnOfSuspension(advice: string): void {
    this.warn(
      `${this.suspension}. This member keeps its log and its vote, but applies no further commands: ${advice}`,
    );
  }

  /** Logs a text, and also emits it as a warning, because a member need not have a log. */
  private warn(text: string): void {
    const line = `${text} (${MANUAL})`;
    this.port.log(line);
    process.emitWarning(`startMember: ${line}`);
  }
}
