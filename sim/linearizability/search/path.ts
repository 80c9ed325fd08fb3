import type { BitSets } from './bit-set.ts';
import { Frame, STAGE } from './frame.ts';

/** Of each frame: what is owed and what is to spare before the next operations arrive, and the same with them. */
const SETS = 4;

const FIRST_FRAMES = 16;

/**
 * The configurations from the beginning of the history to where the search is. A long history has one or two for each
 * operation, so their sets lie side by side in one array.
 */
export class Path<State> {
  /** The sets of all frames. The array is another one after {@link push} and {@link widen}. */
  bits: BitSets = new Int32Array(FIRST_FRAMES * SETS);
  /** So many words has each set. */
  words = 1;
  private readonly frames: Frame<State>[];
  private length = 1;

  constructor(initial: State) {
    this.frames = [new Frame(0, initial)];
  }

  /** Whether there is a configuration left. */
  get isEmpty(): boolean {
    return this.length === 0;
  }

  get top(): Frame<State> {
    const frame = this.frames[this.length - 1];
    if (frame === undefined) throw new Error('search: there is no configuration left');
    return frame;
  }

  /** Where a frame's sets begin that do not have the operations yet that arrive: first what is owed, then what is to spare. */
  before({ position }: Frame<State>): number {
    return position * SETS * this.words;
  }

  /** Where its sets begin that have them. */
  sets({ position }: Frame<State>): number {
    return (position * SETS + 2) * this.words;
  }

  /** Goes on from the last configuration to one that is the same but for what the caller changes. */
  push(parent: Frame<State>): Frame<State> {
    const frame = (this.frames[this.length] ??= new Frame(this.length, parent.state));
    this.length += 1;
    frame.frontier = parent.frontier;
    frame.state = parent.state;
    frame.chained = false;
    frame.unseen = false;
    frame.stage = STAGE.arriving;
    frame.arrived = false;
    if (this.length * SETS * this.words > this.bits.length) this.grow();
    this.copy(this.sets(parent), this.before(frame));
    return frame;
  }

  pop(): void {
    this.length -= 1;
  }

  /** The operations arrive: until they are added, the sets are those from before. */
  begin(frame: Frame<State>): void {
    this.copy(this.before(frame), this.sets(frame));
  }

  /** Whether the search has come back, within one gap between returns, to where it was, with less to spare. */
  isNoBetterThanBefore(frame: Frame<State>): boolean {
    if (!frame.chained) return false;
    for (let position = frame.position - 1; position >= 0; position -= 1) {
      const earlier = this.frames[position];
      if (earlier === undefined || earlier.frontier !== frame.frontier) return false;
      if (earlier.state !== frame.state || (earlier.unseen && !frame.unseen)) continue;
      if (this.hasNoMore(this.sets(frame), this.sets(earlier))) return true;
    }
    return false;
  }

  /** Whether the same is owed, and nothing else to spare. */
  private hasNoMore(these: number, those: number): boolean {
    const { bits, words } = this;
    for (let word = 0; word < words; word += 1) if (bits[these + word] !== bits[those + word]) return false;
    for (let word = words; word < 2 * words; word += 1)
      if (((bits[these + word] ?? 0) & ~(bits[those + word] ?? 0)) !== 0) return false;
    return true;
  }

  /** Makes room for more operations in each set. */
  widen(words: number): void {
    const { bits, words: narrow } = this;
    const wide = new Int32Array((bits.length / narrow) * words);
    for (let set = 0; set < this.length * SETS; set += 1)
      for (let word = 0; word < narrow; word += 1) wide[set * words + word] = bits[set * narrow + word] ?? 0;
    this.bits = wide;
    this.words = words;
  }

  private grow(): void {
    const { bits } = this;
    this.bits = new Int32Array(bits.length * 2);
    this.bits.set(bits);
  }

  private copy(from: number, to: number): void {
    const { bits } = this;
    for (let word = 2 * this.words - 1; word >= 0; word -= 1) bits[to + word] = bits[from + word] ?? 0;
  }
}
