import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import { ACTOR } from '../../primitives/plan/awaited-state.ts';
import type { AwaitedState } from '../../primitives/plan/awaited-state.ts';
import type { NodeRef, TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { plannedOperation } from '../operations.ts';
import type { OperationKind } from '../operations.ts';
import { SUBJECTS, drawProcedures } from './procedures.ts';
import type { Procedure } from './procedures.ts';
import type { ConsensusState } from './states.ts';
import { ABSENT, FOLLOWER, LEADER, LEARNER } from './symbols.ts';
import type { WriteSource } from './write-source.ts';

/** What the episodes of a run can use. */
export interface EpisodeChoices {
  readonly operations: readonly OperationKind[];
  readonly kinds: readonly FaultOption[];
  readonly writes: WriteSource | null;
  /** The election timeout, which is the unit of most times. */
  readonly timeout: Micros;
  /** The max latency of a message. */
  readonly latency: Micros;
}

/** The faults that take a member away, with their weights. */
const ABSENCES = [
  ['isolate', 4],
  ['crash', 2],
  ['pause', 1],
] as const;

const WRITES_IN_ROUND_TRIP = 8;

/** The time that programs get to start, before their first election. */
const STARTUP = SECOND / 2;

/**
 * Plans an operator's procedures, each with a member absent or the leader lost midway. All items of an episode wait for the
 * same serving leader, and then keep their distances, however long its election has taken.
 */
export class OperatorEpisodes {
  readonly faults: TimedFault[] = [];
  readonly writes: TimedRequest[] = [];
  readonly operations: TimedRequest[] = [];
  readonly procedures: readonly Procedure[];
  private readonly stream: Stream;
  private readonly choices: EpisodeChoices;
  /** The planned time of the current episode, and the time since its leader was found. */
  private start: Micros;
  private elapsed: Micros = 0;

  constructor(stream: Stream, choices: EpisodeChoices, from: Micros) {
    this.stream = stream;
    this.choices = choices;
    this.procedures = drawProcedures(stream, choices.operations);
    this.start = from + STARTUP + this.time(1.5, 2);
    // Some clusters begin with a learner, or with an even number of voters.
    const additions = choices.operations.filter((kind) => kind === 'addLearner' || kind === 'addVoter');
    const needsSpare = this.procedures.flat().some((kind) => kind.startsWith('add') || kind === 'replace');
    if (additions.length === 0 || !stream.chance(needsSpare ? 0.1 : 0.3)) return;
    this.perform([stream.pick(additions)], FOLLOWER);
    this.nextEpisode(this.time(0.3, 0.6));
  }

  /** The time by which the episodes so far should be over. */
  get end(): Micros {
    return this.start;
  }

  /** Plans one more episode. */
  add(): void {
    const { stream } = this;
    const procedure = stream.pick(this.procedures);
    const absent = stream.weighted([
      ['nobody', 1],
      ['follower', 2],
      ['leader', 2],
    ] as const);
    if (absent === 'follower') this.withAbsentFollower(procedure);
    else if (absent === 'leader') this.withRivalLeaders(procedure);
    else this.withAllPresent(procedure);
  }

  private withAllPresent(procedure: Procedure): void {
    const { stream } = this;
    const isInterrupted = stream.chance(0.7);
    this.write(stream.int(0, 3));
    const steps = isInterrupted ? procedure.slice(0, stream.int(1, procedure.length)) : procedure;
    this.perform(steps, stream.pick([FOLLOWER, LEADER]));
    // A newcomer may miss the entry that gives it a vote.
    if (SUBJECTS[steps.at(-1) ?? 'snapshot'] !== undefined && stream.chance(0.6)) {
      if (steps.at(-1) !== 'promote') this.elapsed += this.time(1, 6, this.choices.latency);
      this.takeAway(LEARNER, this.elapsed, this.time(0.5, 2));
    }
    if (isInterrupted) this.loseLeader();
    this.nextEpisode(this.time(1, 2.5));
  }

  /** A follower misses some writes and the procedure, which the operator may retry. */
  private withAbsentFollower(procedure: Procedure): void {
    const { stream } = this;
    const subject = stream.weighted([
      [ABSENT, 6],
      [FOLLOWER, 1],
      [LEADER, 1],
    ]);
    this.elapsed += this.choices.latency;
    this.write(stream.pick([1, 3, 20]));
    this.elapsed += this.time(0, stream.pick([0.3, 1.5]));
    this.perform(procedure, subject);
    for (let retries = stream.int(0, 2); retries > 0; retries -= 1) {
      this.elapsed += this.time(1, 1.2);
      this.perform(procedure, subject);
    }
    // A member that stays away for long does not know that it has lost its vote, and returns with a far higher term.
    const isLong = (procedure.at(-1) === 'demote' || procedure.at(-1) === 'remove') && stream.chance(0.5);
    if (!isLong && stream.chance(0.6)) this.loseLeader();
    const rest = isLong ? this.time(8, 12) : this.time(0.5, 2.5);
    this.takeAway(FOLLOWER, 0, this.elapsed + (!isLong && stream.chance(0.3) ? this.choices.latency : rest));
    this.nextEpisode(rest);
  }

  /** A leader gets writes and the procedure just after it is cut off, and so does its successor. Their logs then conflict. */
  private withRivalLeaders(procedure: Procedure): void {
    const { stream, choices } = this;
    const backlog = stream.pick(procedure.includes('snapshot') ? [12, 40] : [0, 2, 12]);
    const length = this.time(3.5, 5);
    const until = this.start + length;
    if (choices.kinds.includes('isolate'))
      this.faults.push({ ...this.due(), fault: { kind: 'isolate', node: ACTOR, for: length } });
    this.elapsed += MILLISECOND;
    this.write(backlog);
    this.perform(procedure, FOLLOWER, choices.latency / 2);
    this.nextEpisode(this.time(0.5, 0.8));
    this.elapsed += this.time(0, 6, choices.latency);
    this.write(stream.int(backlog / 2, backlog));
    this.elapsed += this.time(0, 8, choices.latency);
    this.perform(
      stream.pick(this.procedures),
      stream.weighted([
        [FOLLOWER, 2],
        [ABSENT, 1],
      ]),
    );
    this.nextEpisode(Math.max(0, until - this.start - this.elapsed));
  }

  /** Sends the operations, with pauses of up to `gap`. `voter` is the subject of those that are about a voter. */
  private perform(procedure: Procedure, voter: NodeRef, gap = 10 * this.choices.latency): void {
    for (const kind of procedure) {
      this.elapsed += this.time(0, 1, gap);
      // While an entry is on its way, the possible successors differ in their logs.
      if (kind === 'stepDown') this.keepWriting();
      else if (kind === 'transfer') {
        this.write(1);
        this.elapsed += this.time(0.5, 2, this.choices.latency);
      }
      const subject = SUBJECTS[kind] ?? (kind === 'transfer' && voter === LEADER ? FOLLOWER : voter);
      this.operations.push({ ...this.due(), node: LEADER, body: plannedOperation(kind, subject) });
    }
  }

  private write(count: number): void {
    const { writes } = this.choices;
    if (writes === null) return;
    for (let left = count; left > 0; left -= 1)
      this.writes.push({ ...this.due(), node: ACTOR, body: writes.body(this.writes.length + 1) });
  }

  /** Writes throughout a round trip, so that any member may be the one that is furthest ahead when the leader picks one. */
  private keepWriting(): void {
    for (let count = 0; count < WRITES_IN_ROUND_TRIP; count += 1) {
      this.write(1);
      this.elapsed += this.time(1, 3, this.choices.latency / WRITES_IN_ROUND_TRIP);
    }
  }

  /** Takes the leader away before its last operation is replicated, before it is committed, or just afterwards. */
  private loseLeader(): void {
    this.elapsed += this.time(0, this.stream.pick([1, 3, 10]), this.choices.latency);
    this.takeAway(ACTOR, this.elapsed, this.time(1, 4));
  }

  private takeAway(node: NodeRef, delay: Micros, length: Micros): void {
    const kinds = ABSENCES.filter(([kind]) => this.choices.kinds.includes(kind));
    if (kinds.length > 0)
      this.faults.push({
        ...this.due(delay),
        fault: { kind: this.stream.weighted(kinds), node, for: length },
      });
  }

  private nextEpisode(pause: Micros): void {
    this.start += this.elapsed + pause;
    this.elapsed = 0;
  }

  private due(delay = this.elapsed): { readonly at: Micros; readonly after: AwaitedState } {
    return {
      at: this.start,
      after: { state: 'leader-serving' satisfies ConsensusState, ...(delay > 0 && { delay }) },
    };
  }

  /** Draws a time between two multiples of a unit, in whole milliseconds from 1. */
  private time(min: number, max: number, unit = this.choices.timeout): Micros {
    const drawn = this.stream.int(Math.floor(min * unit), Math.floor(max * unit));
    return Math.max(1, Math.round(drawn / MILLISECOND)) * MILLISECOND;
  }
}
