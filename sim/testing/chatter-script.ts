import { MILLISECOND } from '../primitives/clock/micros.ts';
import { payloadOf } from './scripted-process.ts';
import type { Script } from './scripted-process.ts';
import { deliveries } from './scripted-run.ts';
import type { ScriptedRunResult } from './scripted-run.ts';

/**
 * A script in which nodes `a` and `b` send each other a numbered message every 10 ms, while `c` stays silent.
 */
export const chatterScript: Script = {
  timers: ['tick'],
  start(self, out) {
    if (self < 2) out.setTimer(0, 10 * MILLISECOND, 10 * MILLISECOND);
  },
  input(input, out, state, now) {
    if (input.kind !== 'timer') return;
    out.setTimer(0, 10 * MILLISECOND, 10 * MILLISECOND);
    out.send(1 - state.self, payloadOf('word', Math.floor(now / (10 * MILLISECOND))));
  },
};

/** Returns the times, in milliseconds, at which the messages from one node were delivered. */
export function deliveryTimes(run: ScriptedRunResult, from: string): number[] {
  return deliveries(run, 'word').flatMap(([at, , sender]) => (sender === from ? [at / MILLISECOND] : []));
}

/** Counts the times that lie strictly between `start` and `end`. */
export function countBetween(times: readonly number[], start: number, end: number): number {
  return times.filter((time) => time > start && time < end).length;
}
