import { isLeader, termAt } from '../../../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../../../core/raft/index.ts';
import type { NodeIndex } from '../../../../sim/index.ts';
import type { HealthNotice } from '../../health/health-notice.ts';
import type { Resumption } from '../../member/member-types.ts';
import type { PeerNetwork } from '../../peers/peer-network.ts';
import { StartError } from '../../start-error.ts';
import type { BatchId, PausableRun, Settle } from './batch-run.ts';
import { FailureEntries } from './failure-entries.ts';
import type { FailureRequest } from './failure-entries.ts';
import type { FailedBatch, Failures } from './failure-record.ts';
import { LeaderProgress } from './leader-progress.ts';
import type { Progress } from './leader-progress.ts';
import { OwnFailures } from './own-failures.ts';
import { PeerReports } from './peer-reports.ts';
import type { FailureReport } from './peer-reports.ts';

/** The services of a member that {@link OutcomeCheck} uses. */
export interface OutcomePort {
  /** The member's `machineVersion`, or 0. */
  readonly version: number;
  /** Returns Raft's state. During a step, that is the state before it. */
  raft(): RaftState<MachineTypes>;
  /** Returns the key of the batch that follows a log index, at which the machine has this state. */
  keyAfter(index: number, state: unknown): number;
  /** Returns the key of the oldest batch that may be applied again. */
  oldestKey(): number;
  readonly network: Pick<PeerNetwork, 'heard' | 'notify'>;
  submit(request: Resumption | FailureRequest): void;
  /** Transfers leadership to a voter, or to any one that is not suspended. */
  handOver(target: NodeIndex | null): void;
  log(line: string): void;
}

/** A batch that cannot be completed yet. */
interface Waiting {
  readonly key: number;
  readonly since: number;
  /** Whether queries can see a part of it. */
  hasChangedState: boolean;
  /** If it waits only for the log, this returns whether that wait is over. It is null if it waits for reports. */
  isReady: (() => boolean) | null;
  hasWarned: boolean;
}

/** The interval at which a waiting batch is tried again, in milliseconds. A report ends the wait at once. */
const RETRY_MS = 50;

/** The interval at which new failures are stored, and sent by a leader, and at which a suspended one tries to hand over. */
const TICK_MS = 500;

/**
 * How long a new leader lets its followers try the entries of earlier terms before it decides that one of their commands
 * has failed, in milliseconds. The previous leader may have acknowledged that command.
 */
const TRIAL_MS = 2_000;

/** How long a member waits for the outcome of a newer version's command before it warns, in milliseconds. */
const WARNING_MS = 3_000;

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
 * If the cluster's outcome is another than its own, a member is *suspended*: it applies and serves nothing more, but it
 * still stores entries and votes.
 */
export class OutcomeCheck {
  /** Why this member is suspended, or null if it is not. */
  suspension: string | null = null;
  readonly failures: OwnFailures;
  readonly leader = new LeaderProgress();
  private readonly port: OutcomePort;
  private readonly peers: PeerReports;
  private readonly entries = new FailureEntries();
  private waiting: Waiting | null = null;
  /** The results of queries that have seen a part of the batch `key`, in their order. */
  private held: { readonly key: number; readonly release: (isFinal: boolean) => void }[] = [];
  /** The keys of the first batch that this process has run, and of the one after the last that it has completed. */
  private readonly applied = { from: Infinity, to: 0 };
  /** The term in which this member has last had to decide an earlier leader's entry, and when it first had to. */
  private trial = { term: 0, since: 0 };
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
    this.failures = new OwnFailures(() => port.raft().durable.incarnation);
    this.peers = new PeerReports((to, notice) => port.network.notify(to, notice));
  }

  /** Whether this member's state has the effect of a command that has failed, or lacks that of one that has not. */
  get differs(): boolean {
    return this.failures.differsAt !== null;
  }

  /** What this member, as the leader, adds to its appends. */
  get progress(): Progress {
    this.readLog();
    return [this.next, this.entries.lastIndex];
  }

  start(): void {
    const { index, machine } = this.port.raft().durable.snapshot;
    const next = this.port.keyAfter(index, machine);
    this.snapshotIndex = index;
    this.failures.skipTo(next);
    this.failures.onRebuilt(Math.min(this.applied.from, next));
    if (this.failures.differsAt !== null) this.onDifference(this.failures.differsAt);
    this.ticks = setInterval(() => this.tick(), TICK_MS).unref();
  }

  /** Settles a batch from the log, or one that was fetched from the leader. */
  readonly settle: Settle = (batch, run) => {
    const { key, version, term } = batch;
    this.readLog();
    if (this.differs) return false;
    const raft = this.port.raft();
    const logged = this.entries.at(key);
    const isOwn = isLeader(raft) && term === raft.durable.term && version <= this.port.version;
    if (isOwn) this.forgetFrom(key);
    if (!this.mayRun(batch)) return this.wait(key, run, () => this.mayRun(batch));
    const known = logged ?? (isOwn ? undefined : this.knownFailures(key));
    const decides = (): boolean => isOwn || this.decides(batch);
    // Another version could apply a command that has failed, so it first asks which have. A journal names no version.
    if (known === undefined && (version < this.port.version || term === null) && !decides())
      return this.wait(key, run, null);
    // Only a machine with a version promises that a command which throws changes nothing.
    const obstacle = run.continue({ known, skips: version < this.port.version, decides });
    if (obstacle?.kind === 'succeeded') {
      this.failures.record.add(key, known ?? []);
      this.onDifference(key);
      return false;
    }
    if (obstacle !== null) {
      this.wait(key, run, null);
      this.onUnexplained(batch, obstacle.error, known);
      return false;
    }
    const { failed } = run;
    if (failed.length > 0 && isLeader(raft) && term !== null) {
      if (logged === undefined && this.failures.at(key) === undefined) {
        this.port.submit({ kind: 'log-failures', term: raft.durable.term, failed: [key, failed] });
        return this.wait(key, run, () => this.entries.at(key) !== undefined);
      }
      this.unsent ??= key;
    }
    if (failed.length > 0 && logged === undefined && key >= this.failures.record.to)
      this.failures.isStoreDue = true;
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
   * Calls `release` once it is known whether a client may get the result of a query that has just been evaluated. Calls
   * are released in their order.
   */
  whenFinal(release: (isFinal: boolean) => void): void {
    this.readLog();
    if (this.suspension !== null || this.isInDoubt) release(false);
    else if (this.waiting?.hasChangedState === true) this.held.push({ key: this.waiting.key, release });
    else if (this.held.length > 0) this.held.push({ key: this.applied.to - 1, release });
    else release(true);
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
      this.releaseBefore(Infinity, false);
    }
    if (this.held.length > 0) this.releaseBefore(this.applied.to, true);
    this.resumeIfReady();
    if (durable.snapshot.index === this.snapshotIndex) return;
    this.snapshotIndex = durable.snapshot.index;
    record.trim(this.port.oldestKey());
    this.failures.isStoreDue = true;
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
    this.entries.read(this.port.raft(), this.compare);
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
    return isLeader(raft) || this.leader.allows(key, raft.commit);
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

  private knownFailures(key: number): readonly number[] | undefined {
    return this.failures.at(key) ?? this.peers.failuresAt(key, this.port.raft().leader);
  }

  /** Returns whether this member's own outcome counts for a batch about which it has no report. */
  private decides({ key, version, term }: BatchId): boolean {
    if (version > this.port.version) return false;
    const raft = this.port.raft();
    const isComplete = (mustTry: boolean): boolean =>
      this.peers.isComplete(key, raft.durable.term, this.port.network.heard(), mustTry);
    if (isLeader(raft)) {
      if (this.trial.term !== raft.durable.term)
        this.trial = { term: raft.durable.term, since: performance.now() };
      return (
        this.port.network.heard().length === 0 || isComplete(performance.now() - this.trial.since < TRIAL_MS)
      );
    }
    const report = this.peers.of(raft.leader);
    if (report === undefined) return false;
    // A journal does not say for which version a batch is meant.
    if (term === null && report.version > this.port.version) return false;
    // The leader has no record of a batch whose result it has got in a snapshot.
    return key < report.next && isComplete(false);
  }

  /** Postpones a batch until `isReady` returns true, or without that, until the other members have reported on it. */
  private wait(key: number, { hasChangedState }: PausableRun, isReady: Waiting['isReady']): false {
    const before =
      this.waiting?.key === key ? this.waiting : { key, since: performance.now(), hasWarned: false };
    this.waiting = { ...before, hasChangedState, isReady };
    if (isReady === null) this.peers.request(key, this.port.raft().durable.term, this.port.network.heard());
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
  }

  private releaseBefore(next: number, isFinal: boolean): void {
    const released = this.held.filter(({ key }) => key < next);
    this.held = this.held.slice(released.length);
    for (const { release } of released) release(isFinal);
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
    if (this.suspension === null || waiting.hasWarned || (known === undefined && !isOverdue)) return;
    waiting.hasWarned = true;
    this.warn('restart it with a version of the service that can apply that one');
  }

  private onDifference(key: number): void {
    this.failures.differsAt = Math.min(key, this.failures.differsAt ?? key);
    this.failures.isStoreDue = true;
    if (this.suspension === DIFFERENCE) return;
    this.waiting = null;
    this.suspend(DIFFERENCE);
    this.warn('restart it with a higher machineVersion, and replace it if it stays suspended');
  }

  private suspend(reason: string): void {
    if (this.suspension === null) this.notifyLeader();
    this.suspension = reason;
    this.releaseBefore(Infinity, false);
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
    if (failures.isStoreDue) void failures.flush(this.durable);
    if (this.suspension === null) return;
    if (isLeader(this.port.raft())) this.handOver();
    else this.notifyLeader();
  }

  /** Transfers leadership to the voter that has applied the most, or else has the highest version. */
  private handOver(): void {
    if (this.differs) return this.port.handOver(null);
    const { version } = this.port;
    const heard = this.port.network.heard();
    const [best] = this.port
      .raft()
      .configuration.members.filter(({ id, suffrage }) => suffrage === 'voter' && heard.includes(id))
      .flatMap(({ id }) => {
        const report = this.peers.of(id);
        return report === undefined ? [] : [{ id, ...report }];
      })
      .filter((peer) => peer.state !== 'suspended' && (peer.next > this.next || peer.version > version))
      .toSorted((a, b) => b.version - a.version || b.next - a.next);
    if (best !== undefined) this.port.handOver(best.id);
  }

  private report(round: number, from: number): FailureReport {
    const { next, suspension } = this;
    const { record } = this.failures;
    record.advance(next);
    const isWaiting = this.waiting?.isReady === null;
    return {
      kind: 'failures',
      round,
      version: this.port.version,
      next,
      state: suspension === null ? (isWaiting ? 'waiting' : 'running') : 'suspended',
      failures: record.excerpt(from),
    };
  }

  /** Logs the suspension, and also emits it as a warning, because a member need not have a log. */
  private warn(advice: string): void {
    const line = `${this.suspension}. This member keeps its log and its vote, but applies no further commands: ${advice} (${MANUAL})`;
    this.port.log(line);
    process.emitWarning(`startMember: ${line}`);
  }
}
