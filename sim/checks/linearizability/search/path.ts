import { missing } from '../../../primitives/values/missing.ts';
import type { BitSets } from './bit-set.ts';
import { Frame, STAGE } from './frame.ts';

/**
 * The number of bit sets in each search frame. They hold the pending operations that must take effect and
 * those that may, both before and after the frame's new invocations are added.
 */
const SETS = 4;

const INITIAL_FRAMES = 16;

/**
 * The stack of the linearizability search: the configurations from the start of the history to the current
 * one. There are one or two for each operation, so their bit sets share one array.
 */
export class Path<State> {
  /** The bit sets of all frames. {@link push} and {@link widen} may replace the array. */
  bits: BitSets = new Int32Array(INITIAL_FRAMES * SETS);
  /** The number of 32-bit words in each set. */
  setLength = 1;
  private readonly frames: Frame<State>[];
  private length = 1;

  constructor(initial: State) {
    this.frames = [new Frame(0, initial)];
  }

  /** Whether the search has backtracked past its initial configuration. */
  get isEmpty(): boolean {
    return this.length === 0;
  }

  get top(): Frame<State> {
    const frame = this.frames[this.length - 1];
    if (frame === undefined) throw new Error('search: there is no configuration left');
    return frame;
  }

  /**
   * Returns the offset in `bits` of a frame's two sets of pending operations, as they were before its new
   * invocations were added. The operations that must take effect come first, then those that may.
   */
  before({ position }: Frame<State>): number {
    return position * SETS * this.setLength;
  }

  /**
   * Returns the offset in `bits` of a frame's two sets of pending operations, including its new invocations.
   */
  sets({ position }: Frame<State>): number {
    return (position * SETS + 2) * this.setLength;
  }

  /** Pushes a copy of `parent`, which the caller then modifies. */
  push(parent: Frame<State>): Frame<State> {
    const frame = (this.frames[this.length] ??= new Frame(this.length, parent.state));
    this.length += 1;
    frame.frontier = parent.frontier;
    frame.state = parent.state;
    frame.chained = false;
    frame.unseen = false;
    frame.stage = STAGE.arriving;
    frame.arrived = false;
    if (this.length * SETS * this.setLength > this.bits.length) this.grow();
    this.copy(this.sets(parent), this.before(frame));
    return frame;
  }

  pop(): void {
    this.length -= 1;
  }

  /**
   * Copies the pending operations that a frame inherited from its parent into its working sets, to which the
   * caller then adds the new invocations.
   */
  begin(frame: Frame<State>): void {
    this.copy(this.before(frame), this.sets(frame));
  }

  /**
   * Whether the search has gone in a circle since the last return in the history: an earlier frame has the
   * same state, the same operations that must take effect, and at least the same optional ones.
   */
  isNoBetterThanBefore(frame: Frame<State>): boolean {
    if (!frame.chained) return false;
    for (let position = frame.position - 1; position >= 0; position -= 1) {
      const earlier = this.frames[position];
      if (earlier === undefined || earlier.frontier !== frame.frontier) return false;
      if (earlier.state !== frame.state || (earlier.unseen && !frame.unseen)) continue;
      if (this.isDominated(this.sets(frame), this.sets(earlier))) return true;
    }
    return false;
  }

  /**
   * Whether the sets at `these` have the same required operations as those at `those`, and a subset of their
   * optional ones.
   */
  private isDominated(these: number, those: number): boolean {
    const { bits, setLength } = this;
    for (let offset = 0; offset < setLength; offset += 1)
      if (bits[these + offset] !== bits[those + offset]) return false;
    for (let offset = setLength; offset < 2 * setLength; offset += 1)
      if (((bits[these + offset] ?? missing('word')) & ~(bits[those + offset] ?? missing('word'))) !== 0)
        return false;
    return true;
  }

  /** Widens each bit set to the given number of words. */
  widen(setLength: number): void {
    const { bits, setLength: narrow } = this;
    const wide = new Int32Array((bits.length / narrow) * setLength);
    for (let set = 0; set < this.length * SETS; set += 1)
      for (let offset = 0; offset < narrow; offset += 1)
        wide[set * setLength + offset] = bits[set * narrow + offset] ?? missing('word');
    this.bits = wide;
    this.setLength = setLength;
  }

  private grow(): void {
    const { bits } = this;
    this.bits = new Int32Array(bits.length * 2);
    this.bits.set(bits);
  }

  private copy(from: number, to: number): void {
    const { bits } = this;
    for (let offset = 2 * this.setLength - 1; offset >= 0; offset -= 1)
      bits[to + offset] = bits[from + offset] ?? missing('word');
  }
}
