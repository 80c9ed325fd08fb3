import { shareLink } from './fifo-network.ts';
import type { Stream } from '../primitives/random/stream.ts';
import type { Stimulus } from './parts.ts';
import type { Move, StateSpace, SystemState } from './state-space.ts';

const MAX_WALK_STEPS = 200;

/** A walk ends after this many consecutive draws that yield no move. */
const MAX_MISSES = 30;

/**
 * The probabilities of one random walk. They vary widely between walks, because each bug needs a different
 * mix of events.
 */
interface WalkProfile {
  /** The probability of an external event while messages are in flight. */
  readonly external: number;
  /** The probability of delivering a message that was already delivered or deferred. */
  readonly old: number;
  /**
   * The probability that a message is held back instead of being delivered. It may still be delivered later
   * in the walk.
   */
  readonly loss: number;
  /**
   * The probability that, after a timer, request, crash or start, the walk draws again which node is cut off
   * from the network.
   */
  readonly cut: number;
  /**
   * The indexes of the external events (timers, requests, crashes and starts) to draw from, each repeated in
   * proportion to its weight.
   */
  readonly slots: readonly number[];
}

function drawProfile({ externalEvents }: StateSpace, random: Stream): WalkProfile {
  const weights = new Map<string, number>();
  const slots = externalEvents.flatMap(({ stimulus: { kind, from } }, slot) => {
    const sort = `${kind} ${from}`;
    const weight = weights.get(sort) ?? (kind === 'start' ? 4 : random.pick([0, 1, 1, 2, 2, 4, 4]));
    weights.set(sort, weight);
    return new Array<number>(weight).fill(slot);
  });
  return {
    external: random.pick([0.02, 0.05, 0.1, 0.3]),
    old: random.pick([0.1, 0.4, 0.9]),
    loss: random.pick([0, 0.1, 0.2, 0.3]),
    cut: random.pick([0, 0, 0.3, 0.6]),
    slots,
  };
}

/**
 * A random path from the initial state. Most messages are delivered promptly, as in a real network, so that
 * the system makes progress.
 */
export class Walk {
  readonly moves: Move[] = [];
  private readonly space: StateSpace;
  private readonly random: Stream;
  private readonly profile: WalkProfile;
  /** The sent messages that wait to be drawn. Unlike `state.network`, this list only guides the draws. */
  private readonly inFlight: Stimulus[];
  /** The messages that were drawn and held back. `changeNetwork` may return them to `inFlight`. */
  private readonly deferred: Stimulus[] = [];
  private state: SystemState;
  /** The node whose messages are all deferred, or -1. */
  private isolatedNode = -1;

  constructor(space: StateSpace, random: Stream) {
    this.space = space;
    this.random = random;
    this.profile = drawProfile(space, random);
    this.inFlight = space.starts.flatMap(({ sent }) => sent);
    this.state = space.first;
    this.changeNetwork();
  }

  /**
   * Walks until no move is left, the step limit is reached, or a violation occurs. Returns whether a
   * violation occurred.
   */
  run(): boolean {
    const { space, random } = this;
    for (let misses = 0; misses < MAX_MISSES && this.moves.length < MAX_WALK_STEPS; misses += 1) {
      const choices = this.draw();
      if (choices.length === 0) continue;
      const move = random.chance(0.8) ? (choices[0] as Move) : random.pick(choices);
      this.moves.push(move);
      space.reach.add(move.stimulus, move.outcome);
      if (space.isViolated(this.state, move)) return true;
      this.state = space.after(this.state, move);
      this.inFlight.push(...move.outcome.sent);
      if (move.stimulus.kind !== 'deliver') this.changeNetwork();
      misses = -1;
    }
    return false;
  }

  /** Draws one event, and returns its alternative moves. An empty list counts as a miss. */
  private draw(): readonly Move[] {
    const { space, random, profile, state, inFlight, isolatedNode } = this;
    const old = random.chance(profile.old) ? this.oldMessage() : [];
    if (old.length > 0) return old;
    if (inFlight.length === 0 || random.chance(profile.external))
      return space.movesAt(state, random.pick(profile.slots));
    const drawn = random.int(0, inFlight.length - 1);
    // On a link that keeps its order, a later message would lose all earlier ones.
    const at = space.isFifo
      ? inFlight.findIndex((each) => shareLink(each, inFlight[drawn] as Stimulus))
      : drawn;
    const message = inFlight.splice(at, 1)[0] as Stimulus;
    if (message.node !== isolatedNode && message.from !== isolatedNode && !random.chance(profile.loss))
      return space.movesOf(state, message);
    this.deferred.push(message);
    return [];
  }

  /**
   * Returns the moves that deliver a message which was delivered or held back earlier, and which would still
   * change its receiver. The receiver is usually the node of the last move.
   */
  private oldMessage(): readonly Move[] {
    const { space, random, state } = this;
    const { network, locals } = state;
    if (network.length === 0) return [];
    const to = random.chance(0.9) ? this.moves.at(-1)?.stimulus.node : random.int(0, locals.length - 1);
    const first = random.int(0, network.length - 1);
    for (let count = 0; count < network.length; count += 1) {
      const at = (first + count) % network.length;
      const message = network[at] as Stimulus;
      if (message.node !== to || this.inFlight.includes(message)) continue;
      const moves = space.movesAt(state, space.externalEvents.length + at);
      if (moves.length > 0 && moves[0]?.outcome.local !== locals[to]) return moves;
    }
    return [];
  }

  private changeNetwork(): void {
    const { random } = this;
    if (!random.chance(this.profile.cut)) return;
    this.isolatedNode = random.int(-1, this.state.locals.length - 1);
    if (random.chance(0.3)) this.inFlight.push(...this.deferred.splice(0));
  }
}
