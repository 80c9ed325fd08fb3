import { missing } from '../../../primitives/values/missing.ts';
import type { BitSets } from './bit-set.ts';
import { clearBit, lowestBit, setBit } from './bit-set.ts';
import type { OperationSpan, Timeline } from './timeline.ts';

/**
 * Maps each slot to the operation that occupies it at the search's current position. A slot is a bit position
 * in the sets of pending operations.
 */
export class SlotTable<Input, Output> {
  private readonly timeline: Timeline<unknown, Input, Output>;
  /** The index of the operation in each slot. */
  private readonly indices: number[] = [];

  constructor(timeline: Timeline<unknown, Input, Output>) {
    this.timeline = timeline;
  }

  arrive(index: number, { slot }: OperationSpan<Input, Output>): void {
    this.indices[slot] = index;
  }

  /**
   * Restores the previous occupants of the slots (bit positions) that were taken by the operations invoked
   * just before the return with the index `frontier`. It is called when the search backtracks.
   */
  depart(frontier: number): void {
    const { timeline, indices } = this;
    const first = timeline.firstSpan(frontier);
    for (let index = timeline.firstSpan(frontier + 1) - 1; index >= first; index -= 1) {
      const { slot, failed, previousInSlot } = timeline.spanAt(index);
      if (!failed) indices[slot] = previousInSlot;
    }
  }

  /** Returns the operation for the lowest set bit of `bits`, the 32-bit word at `offset` in its set. */
  spanOf(offset: number, bits: number): OperationSpan<Input, Output> {
    return this.timeline.spanAt(this.at(offset, bits));
  }

  /** Returns the indexes of the operations in the set that begins at `start`. */
  operationsIn(bits: BitSets, start: number, setLength: number): number[] {
    const found: number[] = [];
    for (let offset = 0; offset < setLength; offset += 1)
      for (let left = bits[start + offset] ?? missing('word'); left !== 0; left &= left - 1)
        found.push(this.at(offset, left));
    return found;
  }

  /**
   * Returns the indexes of the operations in the set that begins at `start`, and in the set that follows it.
   */
  operationsInEither(bits: BitSets, start: number, setLength: number): number[] {
    return [
      ...this.operationsIn(bits, start, setLength),
      ...this.operationsIn(bits, start + setLength, setLength),
    ];
  }

  /** Whether the set contains a total operation (one that is valid in every state) other than `index`. */
  hasOtherTotal(bits: BitSets, start: number, setLength: number, index: number): boolean {
    for (let offset = 0; offset < setLength; offset += 1)
      for (let left = bits[start + offset] ?? missing('word'); left !== 0; left &= left - 1)
        if (this.at(offset, left) !== index && this.spanOf(offset, left).isTotal) return true;
    return false;
  }

  /**
   * Moves each pending operation that is valid in every state from the set that must take effect to the set
   * that may. It is called when the state is overwritten, because such an operation may have taken effect
   * just before, unobserved.
   */
  makeTotalOptional(bits: BitSets, start: number, setLength: number): void {
    for (let offset = 0; offset < setLength; offset += 1) {
      for (let left = bits[start + offset] ?? missing('word'); left !== 0; left &= left - 1) {
        const { slot, isTotal } = this.spanOf(offset, left);
        if (!isTotal) continue;
        clearBit(bits, start, slot);
        setBit(bits, start + setLength, slot);
      }
    }
  }

  private at(offset: number, bits: number): number {
    return this.indices[offset * 32 + lowestBit(bits)] ?? missing('operation');
  }
}
