import { isLeader } from '../../../../core/raft/index.ts';
import type { MachineTypes, RaftRequest, RaftState } from '../../../../core/raft/index.ts';
import type { NodeIndex } from '../../../../sim/index.ts';
import type { HealthNotice } from '../../health/health-notice.ts';
import type { Resumption } from '../../member/member-types.ts';
import type { PeerNetwork } from '../../peers/peer-network.ts';
import { StartError } from '../../start-error.ts';
import type { BatchId, PausableRun, Settle } from './batch-run.ts';
import { FailureFile } from './failure-file.ts';
import { FailureRecord, failuresAt } from './failure-record.ts';
import type { Failures } from './failure-record.ts';
import { PeerReports } from './peer-reports.ts';
import type { FailureReport } from './peer-reports.ts';

/** The services of a member that {@link OutcomeCheck} uses. */
export interface OutcomePort {
  /** The member's `machineVersion`, or 0. */
  readonly version: number;
  raft(): RaftState<MachineTypes>;
  /** Returns the key of the batch that follows a log index, at which the machine has this state. */
  keyAfter(index: number, state: unknown): number;
  readonly network: Pick<PeerNetwork, 'heard' | 'releaseOf' | 'notify'>;
  submit(request: Resumption | Extract<RaftRequest<MachineTypes>, { kind: 'transfer' }>): void;
  nameOf(node: NodeIndex): string;
  log(line: string): void;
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

const MANUAL = 'docs/real-machines/raft.md#upgrade-your-service';

/**
 * Makes sure that a command which throws on this member has failed on the others too. A leader decides the outcome of
 * its own entries. In every other case, a member waits at a command that throws, until it knows what the others have
 * settled. If the command has succeeded there, this member is *suspended*: it applies nothing more, so its state and its
 * snapshots stay before that command, but it still stores entries and votes.
 */
export class OutcomeCheck {
  /** Why this member is suspended, or null if it is not. */
  suspension: string | null = null;
  private readonly port: OutcomePort;
  private readonly peers: PeerReports;
  private record = new FailureRecord();
  private file: FailureFile | null = null;
  /** The batch that waits, with the time at which it began to, or null. */
  private waiting: { readonly key: number; readonly since: number; hasWarned: boolean } | null = null;
  /** The term in which this member has last had to decide an earlier leader's entry, and when it first had to. */
  private trial = { term: 0, since: 0 };
  /** The key up to which the record is about durable entries. The only voter applies an entry while it saves it. */
  private durable = 0;
  private snapshotIndex = 0;
  private isStoreDue = false;
  private retry: NodeJS.Timeout | undefined;
  private ticks: NodeJS.Timeout | undefined;
  /** The key of the first failure that this member has decided as the leader, and has not sent yet. */
  private unsent: number | null = null;
  private hasWarnedOfSuccess = false;

  constructor(port: OutcomePort) {
    this.port = port;
    this.peers = new PeerReports((to, notice) => port.network.notify(to, notice));
  }

  /** Reads the failures that the member has stored. `incarnation` is undefined for an empty folder. */
  async open(folder: string, incarnation: number | undefined): Promise<void> {
    this.file = new FailureFile(folder);
    this.record = new FailureRecord(await this.file.read(incarnation));
  }

  start(): void {
    const { index, machine } = this.port.raft().durable.snapshot;
    this.snapshotIndex = index;
    this.skipTo(this.port.keyAfter(index, machine));
    this.ticks = setInterval(() => this.tick(), TICK_MS).unref();
  }

  /** Announces that the batches before a key may never be run, because a snapshot covers them. */
  skipTo(key: number): void {
    this.record.skipTo(key);
  }

  /** Settles a batch from the log, or one that was fetched from the leader. */
  readonly settle: Settle = (batch, run) => {
    const { key, version, term } = batch;
    const raft = this.port.raft();
    const isOwn = isLeader(raft) && term === raft.durable.term && version <= this.port.version;
    // Nobody has settled a new entry. A record that says so is from before an older state file was put in place.
    if (isOwn) this.record.forgetFrom(key);
    const known = isOwn ? undefined : this.knownFailures(key);
    const decides = (): boolean => isOwn || (known === undefined && this.decides(batch));
    // A newer version could apply a command that has failed, so it first asks which have.
    const isEarly = known === undefined && version < this.port.version && !decides();
    const error = isEarly ? '' : this.run(batch, run, known, decides);
    if (error !== null) {
      this.wait(key);
      if (!isEarly) this.onUnexplained(batch, error, known);
      return false;
    }
    if (known === undefined && run.failed.length > 0 && isLeader(raft)) this.unsent ??= key;
    this.add(key, known ?? run.failed);
    this.endWait();
    return true;
  };

  /**
   * Settles a batch from the member's own journal, before it starts.
   *
   * @throws {StartError} if a command throws that has succeeded before
   */
  readonly replay: Settle = (batch, run) => {
    const known = failuresAt(this.record, batch.key);
    const error = this.run(batch, run, known, () => known === undefined);
    if (error === null) return true;
    throw new StartError(
      `apply has thrown "${error}" for a stored command that has succeeded before. The folder is intact: start a version of the service that can apply that command (${MANUAL})`,
    );
  };

  onNotice(from: NodeIndex, notice: HealthNotice): void {
    if (notice.kind === 'get-failures')
      this.port.network.notify(from, this.report(notice.round, notice.from));
    if (notice.kind !== 'failures') return;
    this.peers.add(from, notice);
    if (notice.round === 0) this.compare(from, notice.failures);
    if (this.waiting !== null) this.port.submit({ kind: 'resume' });
  }

  /** Must be called whenever the member's whole state is durable. */
  onDurable({ replica, durable }: RaftState<MachineTypes>): void {
    const next = this.port.keyAfter(replica.applied, replica.machine);
    this.record.advance(next);
    this.durable = this.record.to;
    // A leader's snapshot has taken the member past the batch.
    if (this.waiting !== null && next > this.waiting.key) this.endWait();
    if (durable.snapshot.index === this.snapshotIndex) return;
    this.snapshotIndex = durable.snapshot.index;
    this.isStoreDue = true;
  }

  /** Returns the failures among the batches that a state has applied, which a backup of that state needs. */
  failuresIn({ replica }: RaftState<MachineTypes>): Failures {
    return this.record.before(this.port.keyAfter(replica.applied, replica.machine));
  }

  async close(): Promise<void> {
    clearTimeout(this.retry);
    clearInterval(this.ticks);
    if (this.durable > 0) this.store();
    await this.file?.written;
  }

  private add(key: number, failed: readonly number[]): void {
    // A member that belongs to no cluster yet may still join another one than that from which it fetches.
    if (this.port.raft().durable.snapshot.index === 0) return;
    if (failed.length > 0 && key >= this.record.to) this.isStoreDue = true;
    this.record.add(key, failed);
  }

  private store(): void {
    this.isStoreDue = this.durable < this.record.to;
    this.file?.write(this.port.raft().durable.incarnation, this.record.before(this.durable));
  }

  private get next(): number {
    const { applied, machine } = this.port.raft().replica;
    return this.port.keyAfter(applied, machine);
  }

  private get reporters(): readonly NodeIndex[] {
    return this.port.network.heard();
  }

  private knownFailures(key: number): readonly number[] | undefined {
    return failuresAt(this.record, key) ?? this.peers.failuresAt(key, this.port.raft().leader);
  }

  /** Returns whether this member's own outcome counts for a batch about which it has no report. */
  private decides({ key, version, term }: BatchId): boolean {
    if (version > this.port.version) return false;
    const raft = this.port.raft();
    const isComplete = (mustTry: boolean): boolean =>
      this.peers.isComplete(key, raft.durable.term, this.reporters, mustTry);
    if (isLeader(raft)) {
      if (this.trial.term !== raft.durable.term)
        this.trial = { term: raft.durable.term, since: performance.now() };
      return this.reporters.length === 0 || isComplete(performance.now() - this.trial.since < TRIAL_MS);
    }
    const report = this.peers.of(raft.leader);
    if (report === undefined) return false;
    // A journal does not say for which version a batch is meant.
    if (term === null && report.version > this.port.version) return false;
    // The leader has no record of a batch whose result it has got in a snapshot.
    return key < report.next && isComplete(false);
  }

  private run(
    { version }: BatchId,
    run: PausableRun,
    known: readonly number[] | undefined,
    decides: () => boolean,
  ): string | null {
    // Only a machine with a version promises that a command which throws changes nothing.
    const skipped = version < this.port.version ? known : undefined;
    const error = run.continue((offset) => known?.includes(offset) ?? decides(), skipped);
    if (error === null && known !== undefined && run.failed.length < known.length)
      this.warnOfSuccess('before');
    return error;
  }

  private wait(key: number): void {
    if (this.waiting?.key !== key) this.waiting = { key, since: performance.now(), hasWarned: false };
    this.peers.request(key, this.port.raft().durable.term, this.reporters);
    clearTimeout(this.retry);
    const ms = this.suspension === null ? RETRY_MS : TICK_MS;
    this.retry = setTimeout(() => this.port.submit({ kind: 'resume' }), ms).unref();
  }

  private endWait(): void {
    if (this.waiting?.hasWarned === true) this.port.log('this member applies commands again');
    this.waiting = null;
    this.suspension = null;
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
      if (key >= this.record.to) this.isStoreDue = true;
      this.add(key, known);
      this.suspension = `apply has thrown "${error}" for a command that has succeeded before`;
    } else if (needed > this.port.version && (isOverdue || isLeader(raft))) {
      this.suspension = `apply has thrown "${error}" for a command of machineVersion ${needed}`;
    }
    if (this.suspension === null || waiting.hasWarned || (known === undefined && !isOverdue)) return;
    waiting.hasWarned = true;
    this.warn(
      `${this.suspension}. This member keeps its log and its vote, but applies no further commands: restart it with a version of the service that can apply that one (${MANUAL})`,
    );
  }

  private tick(): void {
    const { unsent } = this;
    if (unsent !== null) {
      const report = this.report(0, unsent);
      for (const peer of this.reporters) this.port.network.notify(peer, report);
      this.unsent = report.failures.to < this.record.to ? report.failures.to : null;
    }
    if (this.isStoreDue) this.store();
    if (this.suspension !== null && isLeader(this.port.raft())) this.handOver();
  }

  /** Transfers leadership to the voter that has applied the most, or else has the highest version. */
  private handOver(): void {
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
    if (best !== undefined) this.port.submit({ kind: 'transfer', tag: 0, target: best.id });
  }

  private report(round: number, from: number): FailureReport {
    const { next, suspension } = this;
    this.record.advance(next);
    const failures = this.record.excerpt(from);
    return {
      kind: 'failures',
      round,
      version: this.port.version,
      next,
      state: suspension === null ? (this.waiting === null ? 'running' : 'waiting') : 'suspended',
      failures,
    };
  }

  /** Looks for commands that have failed on the leader, but have succeeded here. */
  private compare(leader: NodeIndex, { batches }: Failures): void {
    for (const [key, offsets] of batches) {
      const own = failuresAt(this.record, key);
      if (own !== undefined && offsets.some((offset) => !own.includes(offset)))
        this.warnOfSuccess(`on ${this.port.nameOf(leader)}`);
    }
  }

  /** Logs a line, and also emits it as a warning, because a member need not have a log. */
  private warn(line: string): void {
    this.port.log(line);
    process.emitWarning(`startMember: ${line}`);
  }

  private warnOfSuccess(where: string): void {
    if (this.hasWarnedOfSuccess) return;
    this.hasWarnedOfSuccess = true;
    this.warn(
      `this member has applied a command that has failed ${where}, so its state differs from that of the others: replace it, and give each version of the service a higher machineVersion (${MANUAL})`,
    );
  }
}
