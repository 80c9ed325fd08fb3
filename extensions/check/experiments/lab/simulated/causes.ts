import { promiseHooks } from 'node:v8';
import type { Segment } from '../../../../programs/os/tcp/segment.ts';
import { currentProgramOrNull } from '../../../../programs/runtime/current.ts';
import { StackFollower } from '../../../../programs/runtime/labels/user-stack.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';
import type { Origin } from '../actor.ts';

/** The request on whose behalf a program runs in the current step. */
export interface Cause extends Origin {
  /** The program that sent the last TCP segment in this chain of causes. */
  readonly sender: RunningProgram | null;
}

/**
 * Attributes each step of a program to a request. Segments and timers inherit the cause of the step that made them, and promises settle
 * within a step. Unlike `AsyncLocalStorage`, this also holds through the callbacks of connection pools.
 */
export class Causes {
  /** The cause of the current step, or null for background work. */
  current: Cause | null = null;
  private readonly ofSegments = new WeakMap<Segment, Cause>();
  private readonly ofTimers = new WeakMap<() => void, Cause>();
  private readonly follower = new StackFollower();
  private stopLocating: (() => void) | null = null;

  timerSet(callback: () => void): () => void {
    const cause = this.current;
    if (cause === null) return callback;
    const caused = (): void => {
      this.current = cause;
      callback();
    };
    this.ofTimers.set(caused, cause);
    return caused;
  }

  /** Returns the cause of a callback that {@link timerSet} has returned. */
  ofTimer(callback: () => void): Cause | undefined {
    return this.ofTimers.get(callback);
  }

  sent(segment: Segment): void {
    this.locate();
    if (this.current !== null)
      this.ofSegments.set(segment, { ...this.current, sender: currentProgramOrNull() });
  }

  received(segment: Segment): void {
    this.current = this.ofSegments.get(segment) ?? null;
  }

  /**
   * Turns the search for source lines on or off. It is slow, because it takes a stack trace for each promise.
   */
  findSources(isOn: boolean): void {
    this.stopLocating?.();
    this.stopLocating = isOn ? (promiseHooks.onInit(() => this.locate()) as () => void) : null;
  }

  /**
   * Adds to the current cause the lines of the user's code that are running, or that await the running code.
   */
  locate(): void {
    if (this.stopLocating === null || this.current === null) return;
    this.current = { ...this.current, ...this.follower.follow(this.current) };
  }
}
