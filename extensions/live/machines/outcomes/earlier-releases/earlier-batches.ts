import { entryAt, isLeader, lastIndex, termAt } from '../../../../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../../../../core/raft/index.ts';
import type { NodeIndex } from '../../../../../sim/index.ts';
import { positionOf } from '../batch.ts';
import type { OutcomePort } from '../outcome-port.ts';
import type { RunAhead, RunsAhead } from '../runs-ahead.ts';
import { batchesAfter, recordedFailures } from './earlier-entries.ts';
import type { LoggedBatch, Statement } from './earlier-entries.ts';
import { Reports } from './reports.ts';
import type { Report, ReportRequest } from './reports.ts';

/**
 * What a leader adds to each append for followers of release 0.5.0: the log up to the index `commit` has all failures
 * between the positions `from` and `next`.
 */
export type Progress = readonly [next: number, commit: number, from: 0];

/** The parts of `Outcomes` that {@link EarlierBatches} uses. */
interface OwnOutcomes {
  readonly ahead: RunsAhead;
  readonly suspension: string | null;
  suspend(position: number, reason: string): void;
}

/** The number of statements that a leader appends at once. It sends no heartbeats while it runs their batches. */
const MAX_STATEMENTS = 64;

/** How long a leader waits for another member before it warns, in milliseconds. */
const WARNING_MS = 3_000;

/** How long an empty member that has asked to join is expected, in milliseconds. It asks again until it is a member. */
const JOIN_MS = 10_000;

/**
 * Finds the outcomes of the batches that a leader of an earlier release has appended. A member applies such a batch once
 * a committed statement covers it. A leader that inherits one without a statement runs it, and appends that.
 */
export class EarlierBatches {
  /** Why this leader has waited for another member for several seconds, or null. */
  stall: string | null = null;
  private readonly port: OutcomePort;
  private readonly outcomes: OwnOutcomes;
  private readonly reports: Reports;
  /** The failures in the committed statements up to the index `read`, by position. They cover the batches before `statedBefore`. */
  private readonly stated = new Map<number, readonly number[]>();
  private read = 0;
  private statedBefore = 0;
  /** The batch that waits for its statement, with the commit index and the time at which that was last checked. */
  private waiting: (LoggedBatch & { commit: number; readonly since: number }) | null = null;
  /** The members that have yet to try that batch. */
  private awaited: readonly NodeIndex[] = [];
  /** The leaders that this process has seen, by term. */
  private readonly leaders = new Map<number, NodeIndex>();
  /** When each empty member has last asked to join. If it replaces a voter, that removes the voter first. */
  private readonly joining = new Map<NodeIndex, number>();

  constructor(port: OutcomePort, outcomes: OwnOutcomes) {
    this.port = port;
    this.outcomes = outcomes;
    this.reports = new Reports((to, request) => port.network.notify(to, request));
  }

  get progress(): Progress {
    const { replica, commit } = this.port.raft();
    return [positionOf(replica.applied + 1, replica.machine), commit, 0];
  }

  /** Returns whether this leader may yet need a member to try a batch. */
  awaits(peer: NodeIndex): boolean {
    const { role, replica } = this.port.raft();
    if (role.kind !== 'leader') return false;
    return this.stall === null ? replica.applied < role.firstIndex : this.awaited.includes(peer);
  }

  /** Returns the failures in a committed batch, null if no member has stored them, or undefined if it must wait. */
  failuresOf(batch: LoggedBatch): readonly number[] | null | undefined {
    const { commit, durable } = this.port.raft();
    for (let index = Math.max(this.read, batch.index) + 1; index <= commit; index += 1) {
      const { kind, failed, succeeded }: Statement = entryAt(durable.log, index);
      if (failed !== undefined && kind === 'noop') this.stated.set(...failed);
      const end = failed === undefined ? (succeeded?.[1] ?? 0) : failed[0] + 1;
      this.statedBefore = Math.max(this.statedBefore, end);
      this.read = index;
    }
    if (batch.position < this.statedBefore) {
      const unstated = batch.entry.logsSuccess === undefined ? null : [];
      return this.stated.get(batch.position) ?? recordedFailures(batch) ?? unstated;
    }
    if (this.waiting?.index !== batch.index) this.waiting = { ...batch, commit: 0, since: performance.now() };
    return undefined;
  }

  /** The same for a batch that was fetched from the journal of a leader that does not send its outcome with it. */
  fetchedFailures(leader: NodeIndex, position: number): readonly number[] | null | undefined {
    const { term } = this.port.raft().durable;
    const failed = this.reports.of(leader, position, term);
    if (failed === undefined) this.reports.request([leader], position, term);
    return failed;
  }

  /** Returns the statements that this member must append now, as the leader. */
  statements(raft: RaftState<MachineTypes>): readonly Statement[] {
    const { role, durable, replica, commit, fixed } = raft;
    if (role.kind !== 'leader' || role.transfer !== null || commit < lastIndex(raft)) return [];
    const { waiting } = this;
    if (waiting?.index !== replica.applied + 1 || this.failuresOf(waiting) !== undefined) return [];
    const statements: Statement[] = [];
    const isRecorded = recordedFailures(waiting) !== undefined;
    for (const batch of batchesAfter(replica, durable, fixed.options.maxSessions).slice(0, MAX_STATEMENTS)) {
      // A recorded batch is not run ahead, so no later one can be.
      if (isRecorded !== (recordedFailures(batch) !== undefined)) break;
      const run = isRecorded ? null : this.tryOut(raft, batch);
      const isClean = run?.failed.length === 0;
      if (run !== null && !isClean && batch.index > waiting.index) break;
      const failed =
        recordedFailures(batch) ?? (isClean ? [] : run && this.confirmFailures(raft, batch, run));
      if (failed === null) break;
      statements.push({ kind: 'noop', term: durable.term, failed: [batch.position, failed] });
      if (run !== null && !isClean) break;
    }
    return statements;
  }

  onBlank(peer: NodeIndex): void {
    this.joining.set(peer, performance.now());
  }

  onNotice(from: NodeIndex, notice: ReportRequest | Report): void {
    if (notice.kind === 'get-failures') {
      void this.report(from, notice).then((report) => this.port.network.notify(from, report));
      return;
    }
    this.reports.add(from, notice);
    if (this.waiting !== null) this.port.resume();
  }

  onDurable({ durable: { term, log }, leader, commit, replica }: RaftState<MachineTypes>): void {
    if (leader >= 0 && !this.leaders.has(term)) {
      for (const each of this.leaders.keys()) if (each < log.baseTerm) this.leaders.delete(each);
      this.leaders.set(term, leader);
    }
    const { waiting } = this;
    if (waiting === null || (waiting.commit === commit && waiting.index > replica.applied)) return;
    waiting.commit = commit;
    if (waiting.index > replica.applied) return this.port.resume();
    if (this.stall !== null) this.port.log('this member applies commands again');
    for (const position of this.stated.keys()) if (position <= waiting.position) this.stated.delete(position);
    [this.waiting, this.stall, this.awaited] = [null, null, []];
  }

  tick(): void {
    if (!isLeader(this.port.raft())) this.stall = null;
    if (this.waiting !== null) this.port.resume();
  }

  private tryOut(raft: RaftState<MachineTypes>, { entry, index }: LoggedBatch): RunAhead | null {
    const batch = {
      commands: entry.command as readonly unknown[],
      failed: null,
      version: entry.version ?? 0,
    };
    return this.outcomes.ahead.run(raft, { index, term: entry.term }, batch);
  }

  /** Returns the failures in an inherited batch of which a command throws here, or null if they are not certain yet. */
  private confirmFailures(
    raft: RaftState<MachineTypes>,
    { entry, index, position }: LoggedBatch,
    { failed, outcomes }: RunAhead,
  ): readonly number[] | null {
    const thrown = `apply has thrown "${(outcomes[failed[0] ?? 0] as { error: string }).error}"`;
    if ((entry.version ?? 0) > this.port.version) {
      this.outcomes.suspend(position, `${thrown} for a command of machineVersion ${entry.version}`);
      return null;
    }
    const { term } = raft.durable;
    const witnesses = entry.logsSuccess === true ? [] : this.leadersSince(raft, index);
    const reports = witnesses.map((peer) => this.reports.of(peer, position, term));
    const known = reports.find((report) => report !== null && report !== undefined);
    this.awaited = witnesses.filter((_, at) => reports[at] === undefined);
    if (known !== undefined || this.awaited.length === 0) return known ?? failed;
    this.reports.request(this.awaited, position, term);
    if (this.stall === null && performance.now() - (this.waiting?.since ?? 0) > WARNING_MS) {
      const names = this.awaited.map((peer) => this.port.nameOf(peer));
      const removals = names.map((name) => `member.remove('${name}', { force: true })`);
      this.stall = `${thrown} for a command that ${names.join(' or ')} may have acknowledged with another version of the service, while it led with Lockstep 0.5.0 or older`;
      this.port.warn(
        `${this.stall}. The cluster applies no further commands until that member runs again. If it is lost, or has run no other version, call ${removals.join(' and ')}, and the command fails`,
      );
    }
    return null;
  }

  /** Returns the other members that may have led since an entry was appended. A replacement stands for the lost one. */
  private leadersSince(raft: RaftState<MachineTypes>, index: number): NodeIndex[] {
    const { durable, configuration, fixed } = raft;
    const leaders = new Set<NodeIndex | undefined>();
    for (let each = index; each <= lastIndex(raft); each += 1) {
      const term = termAt(durable.log, each);
      if (term < durable.term) leaders.add(this.leaders.get(term));
    }
    const voters = configuration.members.filter(({ suffrage }) => suffrage !== 'learner').map(({ id }) => id);
    const joining = [...this.joining].filter(([, at]) => performance.now() - at < JOIN_MS).map(([id]) => id);
    return [...new Set([...voters, ...joining])].filter(
      (peer) => peer !== fixed.self && (leaders.has(peer) || leaders.has(undefined)),
    );
  }

  private async report(to: NodeIndex, { round, from }: ReportRequest): Promise<Report> {
    const raft = this.port.raft();
    const { waiting } = this;
    const next = positionOf(raft.replica.applied + 1, raft.replica.machine);
    const own = { kind: 'failures', round, version: this.port.version, next } as const;
    const isAsked =
      to === raft.leader && waiting?.position === from && waiting.index === raft.replica.applied + 1;
    const recorded = isAsked ? recordedFailures(waiting) : undefined;
    const failed = isAsked ? (recorded ?? this.tryOut(raft, waiting)?.failed) : undefined;
    if (failed !== undefined && (recorded !== undefined || failed.length === 0)) {
      const failures = { from, to: from + 1, batches: failed.length === 0 ? [] : [[from, failed] as const] };
      return { ...own, next: from + 1, state: 'running', failures };
    }
    const state =
      this.outcomes.suspension === null ? (failed === undefined ? 'running' : 'waiting') : 'suspended';
    return { ...own, state, failures: await this.port.storedFailures(from) };
  }
}
