/** A program that awaits the end of a stream goes on after two rounds of ticks and promises. One that awaits more has some more. */
const ROUNDS = 6;

/**
 * Does one thing after the other, each when all has settled that the one before has led to. So Node hands over what it has read: a
 * program has taken the headers of a response before its data comes.
 */
export class TaskQueue {
  private readonly waiting: (() => void)[] = [];
  private isBusy = false;

  add(action: () => void): void {
    this.waiting.push(action);
    if (this.isBusy) return;
    this.isBusy = true;
    this.settle(ROUNDS);
  }

  private settle(rounds: number): void {
    if (rounds === 0) this.next();
    else queueMicrotask(() => process.nextTick(() => this.settle(rounds - 1)));
  }

  private next(): void {
    const action = this.waiting.shift();
    if (action === undefined) {
      this.isBusy = false;
      return;
    }
    // Asked for first: the action may throw.
    this.settle(ROUNDS);
    action();
  }
}
