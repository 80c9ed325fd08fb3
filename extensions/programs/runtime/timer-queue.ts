import type { Micros } from '../../../sim/index.ts';

/** The program's resource that a timer belongs to; kernel timers have none. */
export interface TimerOwner {
  /** Whether the timer keeps the program alive. */
  hasRef(): boolean;
  /** Node's name for the resource; absent for a system call with a callback. */
  readonly resource?: string;
}

/** The owner of a pending system call with a callback. */
export const CALLBACK_CALL_OWNER: TimerOwner = { hasRef: () => true };
/** The owner of a pending system call with a promise. */
export const PROMISE_CALL_OWNER: TimerOwner = { hasRef: () => true, resource: 'FSReqPromise' };

/** A callback that is due at some time. */
export interface Timer {
  /** The time at which the timer is due, by the node's own clock. */
  readonly due: Micros;
  /** Breaks ties between timers that are due at the same time. */
  readonly order: number;
  readonly owner: TimerOwner | null;
  /** The number of the event in which the timer was set. */
  readonly since: number;
  /** The timer's callback, or null once it has been called or cancelled. */
  callback: (() => void) | null;
}

/** A program's timers as a binary min-heap. Cancelled ones are removed when they reach the top. */
export class TimerQueue {
  private readonly heap: Timer[] = [];
  private added = 0;
  /**
   * The timer that was last found to keep the program alive. It is checked first, because searching all
   * timers is slow.
   */
  private cachedKeepAlive: Timer | undefined;

  add(due: Micros, callback: () => void, owner: TimerOwner | null = null, since = 0): Timer {
    this.added += 1;
    const timer: Timer = { due, order: this.added, owner, since, callback };
    const { heap } = this;
    let at = heap.length;
    heap.push(timer);
    while (at > 0) {
      const parentIndex = (at - 1) >> 1;
      const parent = heap[parentIndex];
      if (parent === undefined || !isBefore(timer, parent)) break;
      heap[at] = parent;
      at = parentIndex;
    }
    heap[at] = timer;
    return timer;
  }

  /** The timers that have been neither called nor cancelled. */
  get pending(): readonly Timer[] {
    return this.heap.filter(({ callback }) => callback !== null);
  }

  /** The owners of the timers that keep the program alive. */
  get owners(): readonly TimerOwner[] {
    return this.heap.flatMap((timer) => (keepsAlive(timer) && timer.owner !== null ? [timer.owner] : []));
  }

  /** Whether the program has any pending timer of its own, even an unreferenced one. */
  get hasProgramTimers(): boolean {
    return this.heap.some(({ owner, callback }) => callback !== null && owner !== null);
  }

  /**
   * Whether the timer that was last found to keep the program alive still does so. The other timers are not
   * searched, so false is inconclusive.
   */
  get hasCachedKeepAlive(): boolean {
    return this.cachedKeepAlive !== undefined && keepsAlive(this.cachedKeepAlive);
  }

  /** Whether any timer keeps the program alive. */
  get keepsProgramAlive(): boolean {
    if (!this.hasCachedKeepAlive) this.cachedKeepAlive = this.heap.find(keepsAlive);
    return this.cachedKeepAlive !== undefined;
  }

  /** When the next timer is due; null if there is none. */
  get nextDue(): Micros | null {
    this.dropCancelled();
    return this.heap[0]?.due ?? null;
  }

  /** The next timer, if it is due. */
  due(now: Micros): Timer | null {
    this.dropCancelled();
    const first = this.heap[0];
    return first === undefined || first.due > now ? null : first;
  }

  /** Removes and returns the next timer, if it is due. */
  take(now: Micros): Timer | null {
    const first = this.due(now);
    if (first !== null) this.removeFirst();
    return first;
  }

  private dropCancelled(): void {
    while (this.heap.length > 0 && this.heap[0]?.callback === null) this.removeFirst();
  }

  private removeFirst(): void {
    const { heap } = this;
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return;
    let at = 0;
    for (;;) {
      let childIndex = 2 * at + 1;
      let child = heap[childIndex];
      if (child === undefined) break;
      const right = heap[childIndex + 1];
      if (right !== undefined && isBefore(right, child)) {
        child = right;
        childIndex += 1;
      }
      if (isBefore(last, child)) break;
      heap[at] = child;
      at = childIndex;
    }
    heap[at] = last;
  }
}

function keepsAlive({ owner, callback }: Timer): boolean {
  return callback !== null && owner?.hasRef() === true;
}

function isBefore(a: Timer, b: Timer): boolean {
  return a.due < b.due || (a.due === b.due && a.order < b.order);
}

/**
 * The virtual duration of one event loop iteration, in microseconds. If it were 0, a program that keeps
 * waiting for the next iteration would stop the clock.
 */
export const LOOP_TURN_MICROS = 5;
