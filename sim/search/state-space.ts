import { missing } from '../primitives/values/missing.ts';
import type { NodeIndex } from '../primitives/process/process.ts';
import { NeedWatch } from './assumptions.ts';
import type { Assumptions } from './assumptions.ts';
import { DigestCache, combineDigests } from './digest.ts';
import type { Digest } from './digest.ts';
import { addOrdered, afterArrival, afterSending } from './fifo-network.ts';
import { InvariantChecks } from './invariant-checks.ts';
import type { InvariantMemory } from './invariant-checks.ts';
import { NodeSteps } from './node-steps.ts';
import { NOT_SET } from './parts.ts';
import type { LocalState, ClockReading, StepOutcome, Stimulus } from './parts.ts';
import { SearchError } from './search-error.ts';
import { SearchReach } from './search-reach.ts';
import { timesOf } from './search-subject.ts';
import type { BoundName, SearchBounds, SearchSubject } from './search-subject.ts';
import { Symmetry } from './symmetry.ts';

/** A state of the whole system. */
export interface SystemState {
  /** The local state of each node, by its index. Its `state` is undefined while the node is down. */
  readonly locals: readonly LocalState[];
  /** The messages that can be delivered, sorted by digest, or as in `fifo-network.ts`. */
  readonly network: readonly Stimulus[];
  /**
   * How much of each search bound the path to this state has consumed: the numbers of requests, crashes,
   * duplicates and timer expiries. Every bound has an entry.
   */
  readonly used: readonly number[];
  readonly moment: ClockReading;
  readonly memory: InvariantMemory;
  /**
   * For each permutation of the nodes, the sum of the digests of all components, as alternating low and high
   * words. The `digests` of every component have the same length.
   */
  readonly sums: readonly number[];
}

/** A transition from one system state to another. */
export interface Move {
  /** Identifies the move among those of its state. It is the same in every thread. */
  readonly code: number;
  readonly stimulus: Stimulus;
  readonly outcome: StepOutcome;
  /**
   * The index in {@link SystemState.used} of the search bound that the move consumes, such as that of
   * requests, or {@link UNBOUNDED}. Crashes are counted separately.
   */
  readonly bound: number;
}

/** Indexes into {@link SystemState.used}. The bounds of timers start at `TIMERS`. */
const [REQUESTS, CRASHES, DUPLICATES, TIMERS] = [0, 1, 2, 3];
const UNBOUNDED = -1;

/**
 * The bit position of the slot in a move's code. The slot identifies the move's event among the external
 * events and messages of its state. The bits below it hold the index of the step's outcome and, in the lowest
 * bit, whether the delivered message stays in the network.
 */
const SLOT_SHIFT = 8;

/** An event other than a delivery (a timer, request, crash or start), and the bound that it consumes. */
interface ExternalEvent {
  readonly stimulus: Stimulus;
  readonly bound: number;
}

/**
 * The state graph of a system within the given bounds: it computes the moves, successors and fingerprints of
 * states.
 *
 * A move is an event with one of its outcomes. Events are numbered by slot: first the external events
 * (timers, requests, crashes and starts), which are the same in every state, and then the state's messages in
 * the order of its network. A move's code therefore means the same in every thread.
 *
 * A state's fingerprint is the smallest, over all permutations of interchangeable nodes, of the sum of its
 * components' digests. The sums are updated incrementally, so every change to a state in `after` must have
 * its counterpart in `sumsAfter`.
 */
export class StateSpace {
  readonly checks: InvariantChecks;
  readonly symmetry: Symmetry;
  readonly reach: SearchReach;
  /**
   * The external events, which occupy the first move slots of every state. The state's messages occupy the
   * remaining slots.
   */
  readonly externalEvents: readonly ExternalEvent[];
  /** The initial state, in which all nodes have started. `starts` holds the steps that led to it. */
  readonly first: SystemState;
  readonly starts: readonly StepOutcome[];
  readonly isFirstViolated: boolean;
  /**
   * The nodes whose first start is an explicit step, because a crash can interrupt it. Nothing else happens
   * until they have started.
   */
  readonly lateStarters: NodeIndex[] = [];
  /** Whether any delivered message can be delivered again. The network is then a set that only grows. */
  readonly keepsMessages: boolean;
  /** Whether each link keeps the order of its messages. */
  readonly isFifo: boolean;
  /** The fingerprint that {@link StateSpace.fingerprint} computed last. */
  low = 0;
  high = 0;
  private readonly subject: SearchSubject;
  private readonly steps: NodeSteps;
  /**
   * The limit of each search bound. It, `unreached` and `boundDigests` are indexed like `SystemState.used`.
   */
  private readonly limits: readonly number[];
  /**
   * The name of each search bound that has not yet prevented a step. An entry becomes null once its bound has
   * been reported as reached, which makes later checks cheap.
   */
  private readonly unreached: (BoundName | null)[];
  /** The digest that one use of each bound adds to a fingerprint. */
  private readonly boundDigests: readonly Digest[];
  /** The buffer that each call of `sumsAfter` overwrites. */
  private readonly sums: number[];
  /** The state whose messages `isInNetwork` has stamped with the current `mark`. */
  private marked: SystemState | null = null;
  private mark = 0;

  /**
   * Builds the initial state.
   *
   * @throws {WrongAssumptionError} like every method that executes steps
   */
  constructor(subject: SearchSubject, bounds: Required<SearchBounds>, assumptions: Assumptions) {
    const [digests, needs] = [new DigestCache(), new NeedWatch(assumptions)];
    const { timers } = bounds;
    const named = typeof timers === 'object' ? Object.keys(timers).sort() : null;
    const ofTimers = typeof timers === 'object' ? (named ?? []).map((name) => timers[name] ?? 0) : [timers];
    this.subject = subject;
    this.symmetry = new Symmetry(subject.nodes, assumptions);
    this.steps = new NodeSteps(subject, digests, needs, this.symmetry);
    this.checks = new InvariantChecks(subject, digests, needs, this.symmetry);
    this.limits = [bounds.requests, bounds.crashes, bounds.duplicates, ...ofTimers].map(timesOf);
    const timerBounds = named?.map((name) => `timers.${name}` as const) ?? ['timers' as const];
    this.unreached = ['requests', 'crashes', 'duplicates', ...timerBounds];
    this.reach = new SearchReach(subject, bounds);
    this.boundDigests = this.limits.map((limit, at) =>
      limit === Infinity ? { low: 0, high: 0 } : combineDigests(-2, at),
    );
    this.keepsMessages = bounds.duplicates === 'any';
    this.isFifo = subject.statesFifo === true;
    this.sums = this.symmetry.permutations.flatMap(() => [0, 0]);
    const { steps } = this;
    this.externalEvents = subject.nodes.flatMap(({ process, requests }, node) => [
      ...process.timers.flatMap((name, timer) => {
        const position = named?.indexOf(name) ?? 0;
        return position < 0
          ? []
          : [{ stimulus: steps.externalStimulus('timer', node, timer), bound: TIMERS + position }];
      }),
      ...requests.map((_, at) => ({
        stimulus: steps.externalStimulus('request', node, at),
        bound: REQUESTS,
      })),
      { stimulus: steps.externalStimulus('crash', node), bound: UNBOUNDED },
      { stimulus: steps.externalStimulus('start', node), bound: UNBOUNDED },
    ]);
    ({ state: this.first, starts: this.starts, isViolated: this.isFirstViolated } = this.buildInitialState());
  }

  /** The approximate size of the caches, in bytes. */
  get bytes(): number {
    return this.steps.bytes + this.checks.bytes;
  }

  /** Returns all moves of a state, except for those that change nothing. */
  moves(state: SystemState): readonly Move[] {
    const moves: Move[] = [];
    for (let slot = 0; slot < this.externalEvents.length; slot += 1)
      this.addExternalMoves(state, slot, moves);
    for (let at = 0; at < state.network.length; at += 1) this.addDeliveries(state, at, moves);
    return moves;
  }

  /** Returns a state's moves for one slot: an external event, or a message in the network. */
  movesAt(state: SystemState, slot: number): readonly Move[] {
    const moves: Move[] = [];
    if (slot < this.externalEvents.length) this.addExternalMoves(state, slot, moves);
    else this.addDeliveries(state, slot - this.externalEvents.length, moves);
    return moves;
  }

  /** Returns a state's moves for the given stimulus. */
  movesOf(state: SystemState, stimulus: Stimulus): readonly Move[] {
    const { externalEvents } = this;
    if (stimulus.kind !== 'deliver')
      return this.movesAt(
        state,
        externalEvents.findIndex((each) => each.stimulus === stimulus),
      );
    const at = state.network.indexOf(stimulus);
    return at < 0 ? [] : this.movesAt(state, externalEvents.length + at);
  }

  /** Returns the state's move with the given code, if there is one. */
  move(state: SystemState, code: number): Move | undefined {
    for (const move of this.movesAt(state, code >>> SLOT_SHIFT)) if (move.code === code) return move;
    return undefined;
  }

  /** Whether the state after a move violates an invariant, or a process has thrown an error. */
  isViolated(state: SystemState, { outcome }: Move): boolean {
    if (outcome.hasThrown) return true;
    if (!this.isVisible(state, outcome)) return false;
    return this.checks.verdict(
      state.locals,
      outcome.local,
      this.memoryWithExchanges(state, outcome),
      outcome.moment,
    ).isViolated;
  }

  /**
   * Sets `low` and `high` to the fingerprint of the state after a move, or of the state itself if `move` is
   * null. Symmetric states have the same fingerprint.
   */
  fingerprint(state: SystemState, move: Move | null): void {
    const sums =
      move === null ? state.sums : this.sumsAfter(state, move, this.memoryAfter(state, move.outcome));
    // The smallest sum over all permutations is the canonical fingerprint.
    let min = 0;
    for (let at = 2; at < sums.length; at += 2) {
      const above = (sums[at + 1] as number) - (sums[min + 1] as number);
      if (above < 0 || (above === 0 && (sums[at] as number) < (sums[min] as number))) min = at;
    }
    this.low = sums[min] as number;
    this.high = sums[min + 1] as number;
  }

  after(state: SystemState, move: Move): SystemState {
    const { stimulus, outcome, bound } = move;
    const memory = this.memoryAfter(state, outcome);
    const sums = this.sumsAfter(state, move, memory).slice();
    let { used } = state;
    if (bound !== UNBOUNDED) used = used.with(bound, (used[bound] ?? missing('bound')) + 1);
    if (crashes(move)) used = used.with(CRASHES, (used[CRASHES] ?? missing('bound')) + 1);
    const locals = state.locals.with(stimulus.node, outcome.local);
    return { locals, network: this.networkAfter(state, move), used, moment: outcome.moment, memory, sums };
  }

  private networkAfter({ network }: SystemState, move: Move): readonly Stimulus[] {
    const { stimulus, outcome } = move;
    if (this.isFifo) {
      const left =
        stimulus.kind === 'deliver' ? afterArrival(network, stimulus, !this.consumes(move)) : network;
      return afterSending(left, outcome.sent, this.keepsMessages);
    }
    let after = this.consumes(move) ? network.toSpliced(network.indexOf(stimulus), 1) : network;
    for (const message of outcome.sent) {
      let at = 0;
      while (at < after.length && comesFirst(after[at] ?? missing('message'), message)) at += 1;
      if (!this.keepsMessages || after[at] !== message) after = after.toSpliced(at, 0, message);
    }
    return after;
  }

  private addExternalMoves(state: SystemState, slot: number, moves: Move[]): void {
    const { stimulus, bound } = this.externalEvents[slot] as ExternalEvent;
    const isUsedUp = bound !== UNBOUNDED && !this.hasBudget(state, bound);
    if (isUsedUp && this.unreached[bound] === null) return;
    if (this.isStarting(state) && (stimulus.kind !== 'start' || !this.awaitsFirstStart(state, stimulus.node)))
      return;
    const local = state.locals[stimulus.node] as LocalState;
    if ((local.state === undefined) !== (stimulus.kind === 'start')) return;
    if (stimulus.kind === 'timer' && local.timers[stimulus.from] === NOT_SET) return;
    if (stimulus.kind === 'crash' && !this.mayCrash(state, local.node)) return;
    if (isUsedUp) this.markReached(bound);
    else this.addOutcomes(state, stimulus, slot << SLOT_SHIFT, bound, moves);
  }

  private addDeliveries(state: SystemState, at: number, moves: Move[]): void {
    const { network } = state;
    const message = network[at];
    if (message === undefined || state.locals[message.node]?.state === undefined) return;
    if (this.isStarting(state)) return;
    const code = (this.externalEvents.length + at) << SLOT_SHIFT;
    // Of several equal messages, only the first needs to be delivered.
    if (this.isFifo ? network.indexOf(message) < at : at > 0 && network[at - 1] === message) return;
    const before = moves.length;
    this.addOutcomes(state, message, code, UNBOUNDED, moves);
    if (this.keepsMessages || moves.length === before) return;
    if (this.hasBudget(state, DUPLICATES)) this.addOutcomes(state, message, code | 1, DUPLICATES, moves);
    else this.markReached(DUPLICATES);
  }

  /**
   * Adds a move for each useful outcome of a step. Outcome 0 is the whole step, and the others crash at a
   * save.
   */
  private addOutcomes(
    state: SystemState,
    stimulus: Stimulus,
    code: number,
    bound: number,
    moves: Move[],
  ): void {
    const local = state.locals[stimulus.node] as LocalState;
    const outcomes = this.steps.outcomes(local, stimulus, state.moment);
    for (let variant = 0; variant < outcomes.length; variant += 1) {
      const outcome = outcomes[variant] as StepOutcome;
      if (variant > 0 && !this.mayCrash(state, local.node)) return;
      if (outcome.local === local ? !this.isIdle(state, outcome) : outcome.local.isWithin)
        moves.push({ code: code | (variant << 1), stimulus, outcome, bound });
      else if (outcome.local !== local) this.reach.bounds.add('within');
    }
  }

  private markReached(bound: number): void {
    const name = this.unreached[bound] ?? null;
    if (name !== null) this.reach.bounds.add(name);
    this.unreached[bound] = null;
  }

  private isStarting(state: SystemState): boolean {
    return (
      this.lateStarters.length > 0 && this.lateStarters.some((node) => this.awaitsFirstStart(state, node))
    );
  }

  private awaitsFirstStart({ locals }: SystemState, node: NodeIndex): boolean {
    return locals[node]?.starts === 0 && this.lateStarters.includes(node);
  }

  private hasBudget({ used }: SystemState, bound: number): boolean {
    return (used[bound] ?? missing('bound')) < (this.limits[bound] ?? missing('bound'));
  }

  /**
   * Computes the `sums` of the successor state incrementally, without building it. The result is valid until
   * the next call.
   */
  private sumsAfter(state: SystemState, move: Move, memory: InvariantMemory): readonly number[] {
    const { sums } = this;
    const { stimulus, outcome, bound } = move;
    const { local, moment, sent } = outcome;
    const before = state.locals[local.node]?.digests ?? missing('node');
    // The loops over words are the hottest code of a search, so the length is checked once instead of each word.
    if (local.digests.length !== sums.length) missing('image');
    for (let at = 0; at < sums.length; at += 1)
      sums[at] = ((state.sums[at] as number) + (local.digests[at] as number) - (before[at] as number)) | 0;
    if (moment !== state.moment) {
      addToAll(sums, moment, 1);
      addToAll(sums, state.moment, -1);
    }
    if (bound !== UNBOUNDED) addToAll(sums, this.boundDigests[bound] as Digest, 1);
    if (crashes(move)) addToAll(sums, this.boundDigests[CRASHES] as Digest, 1);
    if (memory !== state.memory) {
      add(sums, memory.digests, 1);
      add(sums, state.memory.digests, -1);
    }
    if (this.isFifo) {
      addOrdered(sums, state.network, -1);
      addOrdered(sums, this.networkAfter(state, move), 1);
      return sums;
    }
    if (this.consumes(move)) add(sums, stimulus.digests, -1);
    for (let at = 0; at < sent.length; at += 1) {
      const message = sent[at];
      if (message === undefined) break;
      if (!this.keepsMessages || (!this.isInNetwork(state, message) && sent.indexOf(message) === at))
        add(sums, message.digests, 1);
    }
    return sums;
  }

  /** Whether a move takes its message out of the network. */
  consumes({ stimulus, bound }: Move): boolean {
    return !this.keepsMessages && stimulus.kind === 'deliver' && bound !== DUPLICATES;
  }

  private memoryAfter(state: SystemState, outcome: StepOutcome): InvariantMemory {
    if (!this.checks.remembers || !this.isVisible(state, outcome)) return state.memory;
    return this.checks.verdict(
      state.locals,
      outcome.local,
      this.memoryWithExchanges(state, outcome),
      outcome.moment,
    ).memory;
  }

  private memoryWithExchanges({ memory }: SystemState, { exchanges }: StepOutcome): InvariantMemory {
    return exchanges.length === 0 ? memory : this.checks.withExchanges(memory, exchanges);
  }

  /** Whether a step changes anything that invariants can see. */
  private isVisible(state: SystemState, { local, moment, exchanges }: StepOutcome): boolean {
    const before = state.locals[local.node]?.seen;
    if (before?.low !== local.seen.low || before.high !== local.seen.high) return true;
    return exchanges.length > 0 || (this.checks.readsTime && moment !== state.moment);
  }

  /**
   * Whether a step that leaves its node unchanged has no effect other than using up a search bound or a
   * message. Such a step enables nothing, so it is skipped.
   */
  private isIdle(state: SystemState, outcome: StepOutcome): boolean {
    if (outcome.moment !== state.moment || outcome.hasThrown || outcome.exchanges.length > 0) return false;
    if (this.isFifo) return afterSending(state.network, outcome.sent, this.keepsMessages) === state.network;
    for (const message of outcome.sent)
      if (!this.keepsMessages || !this.isInNetwork(state, message)) return false;
    return true;
  }

  /**
   * Whether a message is in a state's network. Consecutive calls usually concern the same state, so its
   * messages are stamped once.
   */
  private isInNetwork(state: SystemState, message: Stimulus): boolean {
    if (this.marked !== state) {
      this.marked = state;
      this.mark += 1;
      for (const each of state.network) each.mark = this.mark;
    }
    return message.mark === this.mark;
  }

  private mayCrash(state: SystemState, node: NodeIndex): boolean {
    if (this.hasBudget(state, CRASHES)) return this.faultModelAllowsCrash(state, node);
    if (this.unreached[CRASHES] !== null && this.faultModelAllowsCrash(state, node))
      this.markReached(CRASHES);
    return false;
  }

  private faultModelAllowsCrash(state: SystemState, node: NodeIndex): boolean {
    const { nodes, faultModel } = this.subject;
    const own = nodes[node];
    if (own?.mayCrash !== true) return false;
    const max =
      own.group === 'member' ? faultModel.down : own.group === 'client' ? faultModel.clientsDown : undefined;
    if (max === undefined) return true;
    const others = state.locals.filter(
      (each) => each.isFailed && each.node !== node && nodes[each.node]?.group === own.group,
    );
    return others.length < max;
  }

  private buildInitialState(): { state: SystemState; starts: readonly StepOutcome[]; isViolated: boolean } {
    const { steps, symmetry } = this;
    const locals = this.subject.nodes.map((_, node) => steps.fresh(node));
    const memory = this.checks.firstMemory;
    const sums = [...memory.digests];
    for (const { digests } of locals) add(sums, digests, 1);
    const used = this.limits.map(() => 0);
    let state: SystemState = { locals, network: [], used, moment: steps.firstMoment, memory, sums };
    const starts: StepOutcome[] = [];
    for (const local of locals) {
      const stimulus = steps.externalStimulus('start', local.node);
      if (this.subject.nodes[local.node]?.autostart !== true) continue;
      const [outcome, interrupted] = steps.outcomes(local, stimulus, state.moment);
      if (outcome?.local.isWithin === false)
        throw new SearchError(
          `explore.within is false for the first state of ${this.subject.nodes[local.node]?.name}`,
        );
      if (interrupted !== undefined && this.mayCrash(state, local.node)) this.lateStarters.push(local.node);
      if (outcome === undefined || this.lateStarters.includes(local.node)) continue;
      const move = { code: 0, stimulus, outcome, bound: UNBOUNDED };
      if (this.isViolated(state, move)) return { state, starts, isViolated: true };
      starts.push(outcome);
      this.reach.add(stimulus, outcome);
      state = this.after(state, move);
    }
    const [low, high] = state.sums;
    symmetry.expectSame(
      symmetry.permutations,
      (_, at) => state.sums[2 * at] === low && state.sums[2 * at + 1] === high,
    );
    return { state, starts, isViolated: false };
  }
}

function crashes({ stimulus, outcome }: Move): boolean {
  return outcome.crashAtSave > 0 || stimulus.kind === 'crash';
}

function add(sums: number[], digests: readonly number[], sign: 1 | -1): void {
  if (digests.length !== sums.length) missing('image');
  for (let at = 0; at < sums.length; at += 1)
    sums[at] = ((sums[at] as number) + Math.imul(sign, digests[at] as number)) | 0;
}

/** Adds a digest that is invariant under permutation to the sums of all permutations. */
function addToAll(sums: number[], { low, high }: Digest, sign: 1 | -1): void {
  for (let at = 0; at < sums.length; at += 1)
    sums[at] = ((sums[at] as number) + Math.imul(sign, at & 1 ? high : low)) | 0;
}

function comesFirst(one: Digest, other: Digest): boolean {
  return one.low < other.low || (one.low === other.low && one.high < other.high);
}
