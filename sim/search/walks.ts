import type { Stream } from '../random/stream.ts';
import type { Stimulus } from './parts.ts';
import type { Move, StateSpace, SystemState } from './state-space.ts';

const MAX_WALK_STEPS = 200;

/** So many draws in a row without a move end a walk. */
const MAX_MISSES = 30;

/** The chances of one walk. They differ much from walk to walk, for each bug needs another mixture. */
interface Habits {
  /** Of something from outside, while there are messages that have not arrived. */
  readonly outside: number;
  /** Of a message that has arrived before, or was put off. */
  readonly old: number;
  /** That a message is put off. */
  readonly loss: number;
  /** That another node is cut off, or none, after something from outside. */
  readonly cut: number;
  /** The slots of what happens from outside, each as often as it is to be drawn. */
  readonly slots: readonly number[];
}

function habitsOf({ outside }: StateSpace, random: Stream): Habits {
  const weights = new Map<string, number>();
  const slots = outside.flatMap(({ stimulus: { kind, from } }, slot) => {
    const sort = `${kind} ${from}`;
    const weight = weights.get(sort) ?? (kind === 'start' ? 4 : random.pick([0, 1, 1, 2, 2, 4, 4]));
    weights.set(sort, weight);
    return new Array<number>(weight).fill(slot);
  });
  return {
    outside: random.pick([0.02, 0.05, 0.1, 0.3]),
    old: random.pick([0.1, 0.4, 0.9]),
    loss: random.pick([0, 0.1, 0.2, 0.3]),
    cut: random.pick([0, 0, 0.3, 0.6]),
    slots,
  };
}

/** A random way from the first state. Most messages arrive soon, as they do in a network, so that the system gets somewhere. */
export class Walk {
  readonly moves: Move[] = [];
  private readonly space: StateSpace;
  private readonly random: Stream;
  private readonly habits: Habits;
  private readonly underWay: Stimulus[];
  private readonly putOff: Stimulus[] = [];
  private state: SystemState;
  /** The node whose messages are put off; -1: none. */
  private cutOff = -1;

  constructor(space: StateSpace, random: Stream) {
    this.space = space;
    this.random = random;
    this.habits = habitsOf(space, random);
    this.underWay = space.starts.flatMap(({ sent }) => sent);
    this.state = space.first;
    this.changeNetwork();
  }

  /** Goes on until nothing more happens, or until a violation: then it returns true. */
  go(): boolean {
    const { space, random } = this;
    for (let misses = 0; misses < MAX_MISSES && this.moves.length < MAX_WALK_STEPS; misses += 1) {
      const choices = this.draw();
      if (choices.length === 0) continue;
      const move = random.chance(0.8) ? (choices[0] as Move) : random.pick(choices);
      this.moves.push(move);
      space.reach.add(move.stimulus, move.outcome);
      if (space.isViolated(this.state, move)) return true;
      this.state = space.after(this.state, move);
      this.underWay.push(...move.outcome.sent);
      if (move.stimulus.kind !== 'deliver') this.changeNetwork();
      misses = -1;
    }
    return false;
  }

  private draw(): readonly Move[] {
    const { space, random, habits, state, underWay, cutOff } = this;
    const old = random.chance(habits.old) ? this.oldMessage() : [];
    if (old.length > 0) return old;
    if (underWay.length === 0 || random.chance(habits.outside))
      return space.movesAt(state, random.pick(habits.slots));
    const message = underWay.splice(random.int(0, underWay.length - 1), 1)[0] as Stimulus;
    if (message.node !== cutOff && message.from !== cutOff && !random.chance(habits.loss))
      return space.movesOf(state, message);
    this.putOff.push(message);
    return [];
  }

  /** An old message that still changes its node. That is most often the one that has just changed. */
  private oldMessage(): readonly Move[] {
    const { space, random, state } = this;
    const { network, locals } = state;
    if (network.length === 0) return [];
    const to = random.chance(0.9) ? this.moves.at(-1)?.stimulus.node : random.int(0, locals.length - 1);
    const first = random.int(0, network.length - 1);
    for (let count = 0; count < network.length; count += 1) {
      const at = (first + count) % network.length;
      const message = network[at] as Stimulus;
      if (message.node !== to || this.underWay.includes(message)) continue;
      const moves = space.movesAt(state, space.outside.length + at);
      if (moves.length > 0 && moves[0]?.outcome.local !== locals[to]) return moves;
    }
    return [];
  }

  private changeNetwork(): void {
    const { random } = this;
    if (!random.chance(this.habits.cut)) return;
    this.cutOff = random.int(-1, this.state.locals.length - 1);
    if (random.chance(0.3)) this.underWay.push(...this.putOff.splice(0));
  }
}
