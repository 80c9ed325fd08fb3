/** Stores values by log index in a sliding window, so that memory does not grow with the log. */
export class IndexWindow<V> {
  private values: V[] = [];
  /** The lowest index in the window. */
  private low: number;

  constructor(low: number) {
    this.low = low;
  }

  get first(): number {
    return this.low;
  }

  /** The highest index in the window, or `first - 1` if it is empty. */
  get last(): number {
    return this.low + this.values.length - 1;
  }

  /** Returns the value at `index`, or undefined outside the window. */
  at(index: number): V | undefined {
    const position = index - this.low;
    // Check the bounds here, because an out-of-bounds array read is far slower than the comparison.
    return position >= 0 && position < this.values.length ? this.values[position] : undefined;
  }

  /** Appends a value at the index `last + 1`. */
  push(value: V): void {
    this.values.push(value);
  }

  /** Empties the window and moves its start to `low`. */
  restart(low: number): void {
    this.values = [];
    this.low = low;
  }

  /** Drops the values below `low`, but only once there are enough of them to make the removal cheap. */
  forgetBelow(low: number): void {
    const count = Math.min(low - this.low, this.values.length);
    if (count < 256 || count * 2 < this.values.length) return;
    this.values.splice(0, count);
    this.low += count;
  }
}
