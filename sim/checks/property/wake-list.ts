import type { Micros } from '../../primitives/clock/micros.ts';
import { missing } from '../../primitives/values/missing.ts';

/** A wake-up. `order` counts the requests. */
interface Entry<T> {
  readonly at: Micros;
  readonly order: number;
  readonly item: T;
}

/**
 * The times at which monitors have requested to be woken: a binary min-heap by time, with ties in insertion
 * order.
 */
export class WakeList<T> {
  private readonly heap: Entry<T>[] = [];
  private added = 0;

  /** The earliest requested time, or Infinity if there is none. */
  next: Micros = Infinity;

  add(at: Micros, item: T): void {
    const { heap } = this;
    let child = heap.length;
    while (child > 0) {
      const parent = heap[(child - 1) >>> 1] ?? missing('entry');
      if (parent.at <= at) break;
      heap[child] = parent;
      child = (child - 1) >>> 1;
    }
    heap[child] = { at, order: (this.added += 1), item };
    this.next = Math.min(this.next, at);
  }

  /** Removes the earliest wake-up, and returns its item. The list must not be empty. */
  pop(): T {
    const { heap } = this;
    const [first, last] = [heap[0], heap.pop()];
    if (first === undefined || last === undefined) throw new Error('wake list: there is nothing to pop');
    let parent = 0;
    for (let child = 1; child < heap.length; parent = child, child = 2 * child + 1) {
      if (child + 1 < heap.length && isBefore(heap[child + 1] ?? last, heap[child] ?? last)) child += 1;
      const entry = heap[child] ?? missing('entry');
      if (isBefore(last, entry)) break;
      heap[parent] = entry;
    }
    if (heap.length > 0) heap[parent] = last;
    this.next = heap[0]?.at ?? Infinity;
    return first.item;
  }

  /** Returns whether a pending wake-up meets a condition. */
  some(condition: (item: T) => boolean): boolean {
    return this.heap.some(({ item }) => condition(item));
  }
}

function isBefore(a: Entry<unknown>, b: Entry<unknown>): boolean {
  return a.at === b.at ? a.order < b.order : a.at < b.at;
}
