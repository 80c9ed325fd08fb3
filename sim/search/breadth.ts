import type { Stimulus } from './parts.ts';
import { SearchError } from './search-error.ts';
import { SeenStates, wordsWithin } from './seen-states.ts';
import type { Move, StateSpace, SystemState } from './state-space.ts';

/** States of one depth, by their numbers: from the first up to the one before `to`. */
export interface StateRange {
  readonly depth: number;
  readonly from: number;
  readonly to: number;
}

/** What follows from some states. */
export interface Expansion {
  /** The states that were not known, as entries of the log. Another thread may have found some of them meanwhile. */
  readonly found: Int32Array;
  readonly moves: number;
  /** The codes of the moves from the first state to a violation; null if there is none. */
  readonly way: readonly number[] | null;
}

/** A state, and how it was reached. */
interface Visit {
  readonly number: number;
  readonly state: SystemState;
  readonly move: Move | null;
}

/** Enough for what most ranges lead to. */
const SCRATCH_BYTES = 2 ** 20;

/** Finds the successors of states. */
export class Breadth {
  private readonly space: StateSpace;
  private readonly seen: SeenStates;
  private readonly skipsCommuting: boolean;
  /** The way to the state that was visited last. States that follow each other in the log share most of it. */
  private readonly way: Visit[];
  /** What the present range has led to. */
  private readonly recent: SeenStates;

  /** `reduces`: whether deliveries that commute are tried in one order only. */
  constructor(space: StateSpace, seen: SeenStates, reduces: boolean) {
    const words = wordsWithin(SCRATCH_BYTES);
    this.space = space;
    this.seen = seen;
    // A memory may depend on the order.
    this.skipsCommuting = reduces && !space.checks.remembers;
    this.way = [{ number: 0, state: space.first, move: null }];
    this.recent = new SeenStates({ log: new Int32Array(words.log), table: new Int32Array(words.table) });
  }

  expand({ depth, from, to }: StateRange): Expansion {
    const { space, seen, recent } = this;
    const found: number[] = [];
    let count = 0;
    recent.clear();
    for (let number = from; number < to; number += 1) {
      const visit = this.visit(number, depth);
      const { state } = visit;
      const last =
        this.skipsCommuting && visit.move !== null && isPlainDelivery(visit.move) ? visit.move : null;
      for (const move of space.moves(state)) {
        if (last !== null && isTriedFirst(move, last)) continue;
        count += 1;
        space.reach.add(move.stimulus, move.outcome);
        space.fingerprint(state, move);
        const { low, high } = space;
        if (!move.outcome.hasThrown && (recent.has(low, high) || seen.has(low, high))) continue;
        if (space.isViolated(state, move)) {
          const way = [...this.way.slice(1, depth + 1).map((each) => each.move?.code ?? 0), move.code];
          return { found: Int32Array.from(found), moves: count, way };
        }
        if (!recent.isFull) recent.add(low, high, 0, 0);
        found.push(low, high, number, move.code);
      }
    }
    return { found: new Int32Array(found), moves: count, way: null };
  }

  /** Makes a state again, from the nearest of its ancestors that is at hand. */
  private visit(number: number, depth: number): Visit {
    const { space, seen, way } = this;
    const missing: number[] = [];
    for (
      let at = number;
      way[depth - missing.length]?.number !== at && missing.length < depth;
      at = seen.parentOf(at)
    )
      missing.push(at);
    way.length = depth - missing.length + 1;
    let visit = way[way.length - 1] as Visit;
    for (let next = missing.pop(); next !== undefined; next = missing.pop()) {
      const before = visit.state;
      const move = space.move(before, seen.moveTo(next));
      const state = move === undefined ? null : space.after(before, move);
      if (state !== null) space.fingerprint(state, null);
      if (move === undefined || state === null || !seen.isAt(next, space.low, space.high))
        throw new SearchError('the same steps led to a different state than before', true);
      visit = { number: next, state, move };
      way.push(visit);
    }
    return visit;
  }
}

function isPlainDelivery({ stimulus, code }: Move): boolean {
  return stimulus.kind === 'deliver' && (code & 0xff) === 0;
}

/**
 * Whether a move can be left out because it is tried before the one that has led here. Two deliveries to different nodes lead to
 * the same state in either order, so the one of lower rank goes first. No state is lost, nor found later: the state in between is
 * at most as deep as this one, and if the other delivery is left out there, then for one of a higher rank still, which cannot go on
 * for ever.
 */
function isTriedFirst(move: Move, last: Move): boolean {
  const own = move.stimulus;
  const other = last.stimulus;
  return (
    isPlainDelivery(move) &&
    own.node !== other.node &&
    rankOf(own) < rankOf(other) &&
    !last.outcome.sent.includes(own)
  );
}

/** The same for mirrored messages, for the state in between may be known by an image only. */
function rankOf(message: Stimulus): number {
  if (Number.isNaN(message.rank)) message.rank = Math.min(...message.images.map(({ low }) => low));
  return message.rank;
}
