import { program } from '../../runtime/current.ts';
import { expectDelay } from '../internal/argument-errors.ts';
import { Timeout } from './timers.ts';
import type { Enrolled } from './enrolled-timers.ts';
import { cancelEnrolled, enrolledTimers } from './enrolled-timers.ts';

/** Implements the deprecated `timers.unenroll`: cancels an object's timer. */
export function unenroll(item: Enrolled): void {
  if (item instanceof Timeout) item.close();
  else cancelEnrolled(item);
}

/** Implements the deprecated `timers.enroll`: sets an object's timeout without starting it. */
export function enroll(item: Enrolled, ms: number): void {
  const delay = expectDelay(ms);
  if (enrolledTimers.has(item)) unenroll(item);
  item._idleTimeout = delay;
  item._idleNext = null;
  item._idlePrev = null;
}

/**
 * Implements the deprecated `timers.active` and `timers._unrefActive`: starts or restarts an object's timer.
 */
export function active(item: Enrolled): void {
  if (item instanceof Timeout) {
    item.refresh();
    return;
  }
  const { _idleTimeout: ms } = item;
  if (ms === undefined || ms < 0) return;
  enrolledTimers.get(item)?.close();
  const timer = new Timeout(() => item._onTimeout?.(), ms, [], false);
  enrolledTimers.set(item, timer);
  const { kernel } = program();
  item._idleStart = Math.floor((kernel.now - kernel.startedAt) / 1000);
  item._idleNext = timer;
  item._idlePrev = timer;
}

export { active as _unrefActive };
