import type { Move, StateSpace, SystemState } from './state-space.ts';

/** A second or less. */
const MAX_STATES = 50_000;

/** A way to a violation, made of the events of a longer one. */
export function shorterWalk(space: StateSpace, walk: readonly Move[]): readonly Move[] {
  let best = walk;
  for (let at = best.length - 1; at >= 0; at = Math.min(at, best.length) - 1)
    best = asFarAsViolated(space, best.toSpliced(at, 1)) ?? best;
  return inAnotherOrder(space, best) ?? best;
}

/** Those of the moves that can still be made, up to a violation; null if there is none. */
function asFarAsViolated(space: StateSpace, moves: readonly Move[]): readonly Move[] | null {
  const made: Move[] = [];
  let state = space.first;
  for (const { stimulus, outcome, bound } of moves) {
    const move = space
      .movesOf(state, stimulus)
      .find((each) => each.bound === bound && each.outcome.crashAtSave === outcome.crashAtSave);
    if (move === undefined) continue;
    made.push(move);
    if (space.isViolated(state, move)) return made;
    state = space.after(state, move);
  }
  return null;
}

interface Reached {
  readonly state: SystemState;
  readonly way: readonly Move[];
}

/** Breadth first among these events alone: it finds detours from which no single step can be left out. */
function inAnotherOrder(space: StateSpace, moves: readonly Move[]): readonly Move[] | null {
  const events = [...new Set(moves.map(({ stimulus }) => stimulus))];
  const seen = new Set<string>();
  const queue: Reached[] = [{ state: space.first, way: [] }];
  for (const { state, way } of queue) {
    if (way.length + 1 >= moves.length || seen.size > MAX_STATES) break;
    for (const move of events.flatMap((event) => space.movesOf(state, event))) {
      if (space.isViolated(state, move)) return [...way, move];
      space.fingerprint(state, move);
      const { size } = seen;
      if (seen.add(`${space.low} ${space.high}`).size > size)
        queue.push({ state: space.after(state, move), way: [...way, move] });
    }
  }
  return null;
}
