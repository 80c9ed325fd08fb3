import { entryAt, isLeader, lastIndex } from '../../../../core/raft/index.ts';
import type { Applied, MachineTypes, RaftRequest, RaftState } from '../../../../core/raft/index.ts';
import { positionOf } from './batch.ts';
import type { BatchEntry, BatchRunner, Thrown } from './batch.ts';
import { EarlierBatches } from './earlier-releases/earlier-batches.ts';
import type { OutcomePort } from './outcome-port.ts';
import { RunsAhead } from './runs-ahead.ts';
import type { Release } from './runs-ahead.ts';

/** A client's request with a batch. Its `version` is the `machineVersion` of the member that proposes it. */
export type BatchRequest = Extract<RaftRequest<MachineTypes>, { kind: 'command' }>;

/** The interval at which a member that cannot lead says so or tries to hand over, in milliseconds. */
const TICK_MS = 500;

/**
 * Gives each command the same outcome on all members. The leader runs a batch before it appends it, and writes the
 * failures into its entry. All other members follow the entry. The README of this folder has the argument.
 */
export class Outcomes {
  readonly earlier: EarlierBatches;
  readonly ahead: RunsAhead;
  private readonly port: OutcomePort;
  private readonly runner: BatchRunner;
  /** The batch that this member cannot apply, with the reason. */
  private obstacle: { readonly position: number; readonly reason: string } | null = null;
  /** The index of a committed entry for which `apply` has thrown, so that it is not run again. */
  private thrownAt = 0;
  private ticks: NodeJS.Timeout | undefined;

  constructor(port: OutcomePort, runner: BatchRunner) {
    this.port = port;
    this.runner = runner;
    this.ahead = new RunsAhead(runner);
    this.earlier = new EarlierBatches(port, this);
  }

  /** Why this member applies and serves nothing, or null if it does. It still stores entries and votes. */
  get suspension(): string | null {
    return this.obstacle?.reason ?? null;
  }

  /** Whether this member could serve as the leader. It cannot while it is suspended, or builds its state again. */
  get canLead(): boolean {
    return this.obstacle === null && this.runner.isIntact;
  }

  start(): void {
    this.ticks = setInterval(() => this.tick(), TICK_MS).unref();
  }

  close(): void {
    clearInterval(this.ticks);
  }

  /**
   * Runs a client's batch, and returns the entry that the leader must append at once. It returns `busy` if the client has
   * to retry, and null if Raft is going to refuse the request, or has its batch already.
   */
  decide(raft: RaftState<MachineTypes>, request: BatchRequest): BatchEntry | 'busy' | null {
    const { role, replica, durable, fixed } = raft;
    if (role.kind !== 'leader' || role.transfer !== null) return null;
    if (role.proposals.length >= fixed.options.maxPending) return null;
    const { session, sequence } = request;
    const isNew = replica.applied < role.firstIndex ? undefined : willBeApplied(raft, request);
    if (isNew !== true) return isNew === false ? null : 'busy';
    const { version } = this.port;
    const [index, { term }] = [lastIndex(raft) + 1, durable];
    const position = positionOf(index, this.ahead.stateIn(raft));
    const commands = request.command as readonly unknown[];
    const asNew = { endsAtFailure: (request.version ?? 0) > version };
    const run = this.ahead.run(raft, { index, term }, { commands, failed: null, version }, asNew);
    if (run === null) return 'busy';
    const command = run.outcomes.length < commands.length ? commands.slice(0, run.outcomes.length) : commands;
    // The proposer repeats the commands that have no outcome, with a leader of its own version if it can.
    if (asNew.endsAtFailure && run.failed.length > 0) (run.outcomes as unknown[]).pop();
    return { kind: 'command', term, session, sequence, command, version, failed: [position, run.failed] };
  }

  /** Applies a committed entry with the outcome that the log has for it. Returns null if that has to wait. */
  apply(state: unknown, entry: BatchEntry, index: number): Applied<MachineTypes> | null {
    if (index === this.thrownAt) return null;
    const position = positionOf(index, state);
    const failed = entry.failed?.[1] ?? this.earlier.failuresOf({ entry, index, position });
    if (failed === undefined) return null;
    const batch = { commands: entry.command as readonly unknown[], failed, version: entry.version ?? 0 };
    const run = this.ahead.take(index, entry.term, failed) ?? this.runner.run(state, batch);
    if (run === null) return null;
    if (run.kind === 'thrown') {
      this.thrownAt = index;
      this.onThrown(position, run);
      return null;
    }
    this.runner.confirm();
    return { state: run.state, result: run.outcomes };
  }

  /** Calls `release` once it is known whether a client may get the result of a query that has just been evaluated. */
  whenFinal(release: Release): void {
    if (this.obstacle === null) this.ahead.hold(release);
    else release(false);
  }

  onThrown(position: number, { error }: Thrown): void {
    this.suspend(position, `apply has thrown "${error}" for a command that has succeeded before`);
  }

  /** Suspends this member until it has passed the batch at a position. */
  suspend(position: number, reason: string): void {
    const isFirst = this.obstacle === null;
    this.obstacle = { position, reason };
    if (!isFirst) return;
    this.port.network.notify(this.port.raft().leader, { kind: 'suspended' });
    this.port.warn(
      `${reason}. This member keeps its log and its vote, but applies no further commands: restart it with a version of the service that can apply that one`,
    );
  }

  /** Must be called whenever the member's whole state is durable. */
  onDurable(raft: RaftState<MachineTypes>): void {
    const next = positionOf(raft.replica.applied + 1, raft.replica.machine);
    if (this.obstacle !== null && next > this.obstacle.position) {
      this.obstacle = null;
      this.port.log('this member applies commands again');
    }
    this.ahead.onDurable(raft);
    this.earlier.onDurable(raft);
  }

  private tick(): void {
    this.earlier.tick();
    if (this.canLead) return;
    const raft = this.port.raft();
    if (isLeader(raft)) this.port.handOver();
    else this.port.network.notify(raft.leader, { kind: 'suspended' });
  }
}

/**
 * Returns whether Raft is going to apply a request that is appended now, or to skip it because of its session. It returns
 * undefined while a session is being opened, which can evict another.
 */
function willBeApplied(
  raft: RaftState<MachineTypes>,
  { session, sequence }: BatchRequest,
): boolean | undefined {
  const { durable, replica } = raft;
  let latest = replica.sessions.find(({ id }) => id === session)?.sequence ?? Infinity;
  for (let index = replica.applied + 1; index <= lastIndex(raft); index += 1) {
    const entry = entryAt(durable.log, index);
    if (entry.kind === 'open-session') return undefined;
    if (entry.kind === 'command' && entry.session === session) latest = Math.max(latest, entry.sequence);
  }
  return sequence > latest;
}
