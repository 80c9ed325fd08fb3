import { missing } from '../values/missing.ts';
import type { Micros } from './micros.ts';

/**
 * A binary min-heap ordered by time, with ties in insertion order. It holds the few entries that lie beyond
 * the event queue's timing wheel.
 */
export class OverflowHeap<E extends { readonly time: Micros }> {
  private readonly entries: E[] = [];
  /** The insertion sequence number of each element of `entries`. Both arrays have the same length. */
  private readonly order: number[] = [];
  private arrivals = 0;

  push(entry: E): void {
    this.entries.push(entry);
    this.order.push(this.arrivals);
    this.arrivals += 1;
    this.siftUp(this.entries.length - 1);
  }

  /** Returns the earliest entry without removing it, or null if the heap is empty. */
  peek(): E | null {
    return this.entries[0] ?? null;
  }

  /** Removes and returns the earliest entry, or null. */
  pop(): E | null {
    const first = this.entries[0];
    if (first === undefined) return null;
    this.swap(0, this.entries.length - 1);
    this.entries.pop();
    this.order.pop();
    this.siftDown();
    return first;
  }

  private siftUp(from: number): void {
    let child = from;
    while (child > 0) {
      const parent = (child - 1) >>> 1;
      if (!this.isBefore(child, parent)) return;
      this.swap(child, parent);
      child = parent;
    }
  }

  private siftDown(): void {
    let parent = 0;
    for (;;) {
      const left = 2 * parent + 1;
      if (left >= this.entries.length) return;
      const right = left + 1;
      const smaller = right < this.entries.length && this.isBefore(right, left) ? right : left;
      if (!this.isBefore(smaller, parent)) return;
      this.swap(smaller, parent);
      parent = smaller;
    }
  }

  private isBefore(a: number, b: number): boolean {
    const timeA = this.entries[a]?.time ?? missing('entry');
    const timeB = this.entries[b]?.time ?? missing('entry');
    return timeA !== timeB
      ? timeA < timeB
      : (this.order[a] ?? missing('entry')) < (this.order[b] ?? missing('entry'));
  }

  private swap(a: number, b: number): void {
    const entryA = this.entries[a] ?? missing('entry');
    const entryB = this.entries[b] ?? missing('entry');
    this.entries[a] = entryB;
    this.entries[b] = entryA;
    const orderA = this.order[a] ?? missing('entry');
    this.order[a] = this.order[b] ?? missing('entry');
    this.order[b] = orderA;
  }
}
