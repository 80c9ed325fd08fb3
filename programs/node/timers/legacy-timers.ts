import { program } from '../../runtime/current.ts';
import { expectDelay } from '../internal/argument-errors.ts';
import { Timeout } from './timers.ts';

/** An object enrolled with the legacy timer API. */
interface Enrolled {
  _idleTimeout?: number;
  _idleStart?: number;
  _idleNext?: object | null;
  _idlePrev?: object | null;
  _onTimeout?: (() => void) | null;
}

const timers = new WeakMap<Enrolled, Timeout>();

/** Whether a value is an enrolled object with a timer. */
export function isEnrolled(value: unknown): value is Enrolled {
  return typeof value === 'object' && value !== null && timers.has(value);
}

/** `timers.unenroll`. */
export function unenroll(item: Enrolled): void {
  if (item instanceof Timeout) {
    item.close();
    return;
  }
  timers.get(item)?.close();
  timers.delete(item);
  item._idleTimeout = -1;
  item._idleNext = null;
  item._idlePrev = null;
}

/** `timers.enroll`. */
export function enroll(item: Enrolled, ms: number): void {
  const delay = expectDelay(ms);
  if (timers.has(item)) unenroll(item);
  item._idleTimeout = delay;
  item._idleNext = null;
  item._idlePrev = null;
}

/** `timers.active` and `timers._unrefActive`. */
export function active(item: Enrolled): void {
  if (item instanceof Timeout) {
    item.refresh();
    return;
  }
  const { _idleTimeout: ms } = item;
  if (ms === undefined || ms < 0) return;
  timers.get(item)?.close();
  const timer = new Timeout(() => item._onTimeout?.(), ms, [], false);
  timers.set(item, timer);
  const { kernel } = program();
  item._idleStart = Math.floor((kernel.now - kernel.startedAt) / 1000);
  item._idleNext = timer;
  item._idlePrev = timer;
}
