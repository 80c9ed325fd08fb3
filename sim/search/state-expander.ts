import { missing } from '../primitives/values/missing.ts';
import type { Stimulus } from './parts.ts';
import { SearchError } from './search-error.ts';
import { SeenStates, wordsWithin } from './seen-states.ts';
import type { Move, StateSpace, SystemState } from './state-space.ts';

/**
 * A range of states at one depth of the breadth-first search, by their indexes in order of discovery: from
 * `from` up to but excluding `to`.
 */
export interface StateRange {
  readonly depth: number;
  readonly from: number;
  readonly to: number;
}

/** The result of expanding a range of states. */
export interface Expansion {
  /**
   * The newly found states, with four 32-bit words for each: two for its fingerprint, its parent's index, and
   * the move from the parent. Another thread may have found some of them in the meantime.
   */
  readonly found: Int32Array;
  readonly moves: number;
  /** The codes of the moves from the initial state to a violation, or null if none was found. */
  readonly path: readonly number[] | null;
}

/** A reconstructed state, with its index in the log and the move that reached it. */
interface Visit {
  readonly number: number;
  readonly state: SystemState;
  readonly move: Move | null;
}

/** The size of the table of recent states, which is enough for the successors of most ranges. */
const SCRATCH_BYTES = 2 ** 20;

/** Expands states for the breadth-first search, by computing their successors. */
export class StateExpander {
  private readonly space: StateSpace;
  private readonly seen: SeenStates;
  private readonly skipsCommuting: boolean;
  /** The path to the most recently visited state. Consecutive states in the log share most of their paths. */
  private readonly path: Visit[];
  /** The successors that the current range has produced so far. */
  private readonly recent: SeenStates;

  /** `reduces` enables partial-order reduction: commuting deliveries are tried in one order only. */
  constructor(space: StateSpace, seen: SeenStates, reduces: boolean) {
    const lengths = wordsWithin(SCRATCH_BYTES);
    this.space = space;
    this.seen = seen;
    // An invariant's history variable may depend on the order.
    this.skipsCommuting = reduces && !space.checks.remembers;
    this.path = [{ number: 0, state: space.first, move: null }];
    this.recent = new SeenStates({ log: new Int32Array(lengths.log), table: new Int32Array(lengths.table) });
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
          const path = [
            ...this.path.slice(1, depth + 1).map((each) => each.move?.code ?? missing('move')),
            move.code,
          ];
          return { found: Int32Array.from(found), moves: count, path };
        }
        if (!recent.isFull) recent.add(low, high, 0, 0);
        found.push(low, high, number, move.code);
      }
    }
    return { found: new Int32Array(found), moves: count, path: null };
  }

  /** Reconstructs a state by replaying moves from its nearest ancestor on the current path. */
  private visit(number: number, depth: number): Visit {
    const { space, seen, path } = this;
    const missing: number[] = [];
    for (
      let at = number;
      path[depth - missing.length]?.number !== at && missing.length < depth;
      at = seen.parentOf(at)
    )
      missing.push(at);
    path.length = depth - missing.length + 1;
    let visit = path[path.length - 1] as Visit;
    for (let next = missing.pop(); next !== undefined; next = missing.pop()) {
      const before = visit.state;
      const move = space.move(before, seen.moveTo(next));
      const state = move === undefined ? null : space.after(before, move);
      if (state !== null) space.fingerprint(state, null);
      if (move === undefined || state === null || !seen.isAt(next, space.low, space.high))
        throw new SearchError('the same steps led to a different state than before', true);
      visit = { number: next, state, move };
      path.push(visit);
    }
    return visit;
  }
}

function isPlainDelivery({ stimulus, code }: Move): boolean {
  return stimulus.kind === 'deliver' && (code & 0xff) === 0;
}

/**
 * Whether partial-order reduction can skip `move`, because the order in which it precedes `last` is explored
 * instead.
 *
 * Two deliveries to different nodes commute, so only the order with the lower rank first is tried. No state
 * is lost or found at a greater depth. The intermediate state of that order is at most as deep as this one,
 * and if the other delivery is skipped there too, it is in favour of one of still higher rank, which cannot
 * continue forever.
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

/**
 * Returns a message's rank for partial-order reduction. Symmetric messages share a rank, because the
 * intermediate state may be stored only as a symmetric image.
 */
function rankOf(message: Stimulus): number {
  if (Number.isNaN(message.rank)) message.rank = Math.min(...message.images.map(({ low }) => low));
  return message.rank;
}
