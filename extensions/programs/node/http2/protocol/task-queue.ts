/**
 * How many times the HTTP/2 task queue lets `process.nextTick` callbacks and promises run before it starts
 * its next task. A program that awaits the end of a stream needs two rounds; the rest is a margin.
 */
const ROUNDS = 6;

/**
 * Runs tasks in order, each after the ticks and promises of the previous one have settled. Node delivers frames this
 * way: a program has handled a response's headers before its data arrives.
 */
export class TaskQueue {
  private readonly tasks: (() => void)[] = [];
  private isBusy = false;

  add(action: () => void): void {
    this.tasks.push(action);
    if (this.isBusy) return;
    this.isBusy = true;
    this.settle(ROUNDS);
  }

  private settle(rounds: number): void {
    if (rounds === 0) this.next();
    else queueMicrotask(() => process.nextTick(() => this.settle(rounds - 1)));
  }

  private next(): void {
    const action = this.tasks.shift();
    if (action === undefined) {
      this.isBusy = false;
      return;
    }
    // Scheduled first, because the action may throw.
    this.settle(ROUNDS);
    action();
  }
}
