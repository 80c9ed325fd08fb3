import type { EventEmitter } from 'node:events';
import type { Micros } from '../../../sim/index.ts';
import { expectDelay, expectFunction } from '../internal/argument-errors.ts';
import { Timeout } from '../timers/timers.ts';

/** It is set anew with all data, and is none of the program's own timers. */
class OwnTimeout extends Timeout {
  protected override wait(): Micros {
    return this._idleTimeout * 1000;
  }
}

/** It may have a method that decides whether it is idle. */
type Owner = EventEmitter & { _onTimeout?(): void };

/** Has a connection, or what goes over it, emit `timeout` when nothing has happened for so long. */
export class IdleTimeout {
  private readonly owner: Owner;
  private timer: Timeout | null = null;

  constructor(owner: Owner) {
    this.owner = owner;
  }

  /** Begins anew, with what `setTimeout` is given. Returns the milliseconds; 0: for ever. */
  set(given: unknown, listener?: unknown): number {
    const ms = expectDelay(given);
    if (listener !== undefined) {
      expectFunction('callback', listener);
      if (ms === 0) this.owner.removeListener('timeout', listener);
      else this.owner.once('timeout', listener);
    }
    this.stop();
    if (ms > 0) this.timer = new OwnTimeout(() => this.fire(), ms, [], false).unref();
    return ms;
  }

  private fire(): void {
    if (this.owner._onTimeout === undefined) this.owner.emit('timeout');
    else this.owner._onTimeout();
  }

  /** Something has happened. */
  touch(): void {
    this.timer?.refresh();
  }

  stop(): void {
    this.timer?.close();
    this.timer = null;
  }
}
