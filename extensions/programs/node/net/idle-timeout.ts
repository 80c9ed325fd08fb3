import type { EventEmitter } from 'node:events';
import type { Micros } from '../../../../sim/index.ts';
import { expectDelay, expectFunction } from '../internal/argument-errors.ts';
import { Timeout } from '../timers/timers.ts';

/** A timeout without random lateness: it restarts on all activity, and is not one of the program's own timers. */
class ExactTimeout extends Timeout {
  protected override wait(): Micros {
    return this._idleTimeout * 1000;
  }
}

/**
 * The object whose inactivity is timed. If it has `_onTimeout`, that method decides whether to emit
 * `timeout`.
 */
type Owner = EventEmitter & { _onTimeout?(): void };

const owners = new WeakMap<Timeout, object>();

/** Whether a timer is the timeout of a connection on which an HTTP server is between two requests. */
export function isKeepAliveTimeout(timer: Timeout): boolean {
  const socket: { server?: unknown; parser?: unknown; _httpMessage?: unknown } = owners.get(timer) ?? {};
  return Boolean(socket.server) && Boolean(socket.parser) && socket._httpMessage === null;
}

/** Makes a socket, session or stream emit `timeout` after a period of inactivity. */
export class IdleTimeout {
  private readonly owner: Owner;
  private timer: Timeout | null = null;

  constructor(owner: Owner) {
    this.owner = owner;
  }

  /** Restarts the timeout with the arguments of `setTimeout`. Returns the milliseconds; 0 disables it. */
  set(given: unknown, listener?: unknown): number {
    const ms = expectDelay(given);
    if (listener !== undefined) {
      expectFunction('callback', listener);
      if (ms === 0) this.owner.removeListener('timeout', listener);
      else this.owner.once('timeout', listener);
    }
    this.stop();
    if (ms > 0) this.timer = new ExactTimeout(() => this.fire(), ms, [], false).unref();
    if (this.timer !== null) owners.set(this.timer, this.owner);
    return ms;
  }

  private fire(): void {
    if (this.owner._onTimeout === undefined) this.owner.emit('timeout');
    else this.owner._onTimeout();
  }

  /** Restarts the timer on activity. */
  touch(): void {
    this.timer?.refresh();
  }

  stop(): void {
    this.timer?.close();
    this.timer = null;
  }
}
