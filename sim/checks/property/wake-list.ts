import type { Micros } from '../../primitives/clock/micros.ts';
import { missing } from '../../primitives/values/missing.ts';

/**
 * The times at which monitors have requested to be woken: a binary min-heap by time, with ties in insertion
 * order.
 */
export class WakeList<T> {
  /** Entry `i` of the heap is element `i` of these three arrays, which have the same length. */
  private readonly times: Micros[] = [];
  private readonly orders: number[] = [];
  readonly items: T[] = [];
  private nextSequence = 0;

  /** The earliest requested time, or Infinity if there is none. */
  next: Micros = Infinity;

  add(at: Micros, item: T): void {
    let child = this.times.length;
    const order = this.nextSequence;
    this.nextSequence += 1;
    this.times.push(at);
    this.orders.push(order);
    this.items.push(item);
    while (child > 0) {
      const parent = (child - 1) >>> 1;
      if ((this.times[parent] ?? missing('entry')) <= at) break;
      this.move(parent, child);
      child = parent;
    }
    this.put(child, at, order, item);
    this.next = this.times[0] ?? missing('entry');
  }

  /**
   * Removes the earliest wake-up, and returns its item. The list must not
   * be empty.
   */
  pop(): T {
    const item = this.items[0];
    const at = this.times.pop();
    const order = this.orders.pop();
    const last = this.items.pop();
    if (item === undefined || at === undefined || order === undefined || last === undefined) {
      throw new Error('wake list: there is nothing to pop');
    }
    const size = this.times.length;
    if (size > 0) {
      let parent = 0;
      for (;;) {
        let child = 2 * parent + 1;
        if (child >= size) break;
        if (child + 1 < size && this.isBefore(child + 1, child)) child += 1;
        const time = this.times[child] ?? missing('entry');
        if (time > at || (time === at && (this.orders[child] ?? missing('entry')) > order)) break;
        this.move(child, parent);
        parent = child;
      }
      this.put(parent, at, order, last);
    }
    this.next = this.times[0] ?? Infinity;
    return item;
  }

  private isBefore(a: number, b: number): boolean {
    const timeA = this.times[a] ?? missing('entry');
    const timeB = this.times[b] ?? missing('entry');
    return timeA !== timeB
      ? timeA < timeB
      : (this.orders[a] ?? missing('entry')) < (this.orders[b] ?? missing('entry'));
  }

  private move(from: number, to: number): void {
    this.put(
      to,
      this.times[from] ?? missing('entry'),
      this.orders[from] ?? missing('entry'),
      this.items[from] ?? missing('entry'),
    );
  }

  private put(at: number, time: Micros, order: number, item: T): void {
    this.times[at] = time;
    this.orders[at] = order;
    this.items[at] = item;
  }
}
