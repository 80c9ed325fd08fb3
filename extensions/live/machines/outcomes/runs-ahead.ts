import { lastIndex, termAt } from '../../../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../../../core/raft/index.ts';
import type { Batch, BatchRunner, NewBatch, Run } from './batch.ts';

/** Is called with true if a client may get the result of a query, and with false if the query must be repeated. */
export type Release = (isFinal: boolean) => void;

/** A run of a batch whose outcome is not committed yet, with the index and the term of its entry. */
export interface RunAhead extends Run {
  readonly index: number;
  readonly term: number;
  readonly state: unknown;
}

/** The batches that a member has run before their outcomes are committed, and the results of queries that show them. */
export class RunsAhead {
  private readonly runner: BatchRunner;
  /** In the order of the log. They directly follow the applied batches. */
  private runs: RunAhead[] = [];
  /** In their order, each with the index of the last entry that it shows. */
  private readonly held: { readonly index: number; readonly release: Release }[] = [];

  constructor(runner: BatchRunner) {
    this.runner = runner;
  }

  /** Returns the machine's state after all runs. */
  stateIn(raft: RaftState<MachineTypes>): unknown {
    this.discardIfOverwritten(raft);
    const last = this.runs.at(-1);
    return last === undefined ? raft.replica.machine : last.state;
  }

  /** Runs the batch of an entry, unless that has been done. Returns null if the machine cannot run one now. */
  run(
    raft: RaftState<MachineTypes>,
    { index, term }: Pick<RunAhead, 'index' | 'term'>,
    batch: Batch,
    asNew?: NewBatch,
  ): RunAhead | null {
    const state = this.stateIn(raft);
    if (index <= (this.runs.at(-1)?.index ?? 0)) return this.runs.find((run) => run.index === index) ?? null;
    const ran = this.runner.run(state, batch, asNew);
    if (ran?.kind !== 'complete') return null;
    const run = { kind: ran.kind, outcomes: ran.outcomes, failed: ran.failed, state: ran.state, index, term };
    this.runs.push(run);
    return run;
  }

  /** Returns and forgets the run of the next committed entry. If the oldest run is another, it discards all. */
  take(index: number, term: number, failed: Batch['failed']): RunAhead | undefined {
    const [run] = this.runs;
    const isSame = run?.index === index && run.term === term;
    if (isSame && (run.failed === failed || String(run.failed) === String(failed))) return this.runs.shift();
    this.discard();
    return undefined;
  }

  discard(): void {
    if (this.runs.length === 0) return;
    this.runs = [];
    this.runner.discard();
    this.release(Infinity, false);
  }

  /** Calls `release` once it is known whether the state that a query has just seen is committed. Calls keep their order. */
  hold(release: Release): void {
    const index = this.runner.isInPlace ? (this.runs.at(-1) ?? this.held.at(-1))?.index : undefined;
    if (!this.runner.isIntact) release(false);
    else if (index === undefined) release(true);
    else this.held.push({ index, release });
  }

  /** Must be called whenever the member's whole state is durable. */
  onDurable(raft: RaftState<MachineTypes>): void {
    this.discardIfOverwritten(raft);
    this.release(raft.replica.applied, true);
    // Only a leader can expect its runs to be committed soon.
    if (raft.role.kind !== 'leader') this.release(Infinity, false);
  }

  /** Discards the runs if another leader has replaced their entries, with its own or with a snapshot. */
  private discardIfOverwritten(raft: RaftState<MachineTypes>): void {
    const [first, last] = [this.runs[0], this.runs.at(-1)];
    if (first === undefined || last === undefined) return;
    if (
      first.index <= raft.replica.applied ||
      last.index > lastIndex(raft) ||
      termAt(raft.durable.log, last.index) !== last.term
    )
      this.discard();
  }

  private release(upTo: number, isFinal: boolean): void {
    while (this.held[0] !== undefined && this.held[0].index <= upTo) this.held.shift()?.release(isFinal);
  }
}
