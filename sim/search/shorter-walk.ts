import type { Move, StateSpace, SystemState } from './state-space.ts';

/** The state limit of the search for a shorter order, which then takes a second or less. */
const MAX_STATES = 50_000;

/** Shortens a random walk to a violation, using only its own events. */
export function shorterWalk(space: StateSpace, walk: readonly Move[]): readonly Move[] {
  let best = walk;
  for (let at = best.length - 1; at >= 0; at = Math.min(at, best.length) - 1)
    best = replayToViolation(space, best.toSpliced(at, 1)) ?? best;
  return findShorterOrder(space, best) ?? best;
}

/** Replays the moves that are still possible, up to the first violation. Returns null if there is none. */
function replayToViolation(space: StateSpace, moves: readonly Move[]): readonly Move[] | null {
  const replayed: Move[] = [];
  let state = space.first;
  for (const { stimulus, outcome, bound } of moves) {
    const move = space
      .movesOf(state, stimulus)
      .find((each) => each.bound === bound && each.outcome.crashAtSave === outcome.crashAtSave);
    if (move === undefined) continue;
    replayed.push(move);
    if (space.isViolated(state, move)) return replayed;
    state = space.after(state, move);
  }
  return null;
}

interface Reached {
  readonly state: SystemState;
  readonly path: readonly Move[];
}

/**
 * Searches breadth first among the walk's own events. This removes detours from which no single step can be
 * dropped.
 */
function findShorterOrder(space: StateSpace, moves: readonly Move[]): readonly Move[] | null {
  const events = [...new Set(moves.map(({ stimulus }) => stimulus))];
  const seen = new Set<string>();
  const queue: Reached[] = [{ state: space.first, path: [] }];
  for (const { state, path } of queue) {
    if (path.length + 1 >= moves.length || seen.size > MAX_STATES) break;
    for (const move of events.flatMap((event) => space.movesOf(state, event))) {
      if (space.isViolated(state, move)) return [...path, move];
      space.fingerprint(state, move);
      const { size } = seen;
      if (seen.add(`${space.low} ${space.high}`).size > size)
        queue.push({ state: space.after(state, move), path: [...path, move] });
    }
  }
  return null;
}
