import timers from 'node:timers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { RunnerClock } from './clock.ts';
import { contexts, newContext } from './context.ts';

it.each([
  ['a test', 199, 199],
  ['a test', 200, 400],
  ['a request', 19, 19],
  ['a request', 20, 60],
  ['a copy', 20, 20],
  ['the service', 200, 200],
])(
  'fires a timer of %s for %i ms after %i ms, if a pause lasts from 10 to 30 ms',
  (owner, delay, expected) => {
    const original = timers.setTimeout;
    vi.useFakeTimers({ now: 0 });
    const fake = globalThis.setTimeout;
    onTestFinished(() => {
      globalThis.setTimeout = fake;
      vi.useRealTimers();
      timers.setTimeout = original;
    });
    const clock = new RunnerClock();
    clock.install(null);
    if (owner === 'the service') clock.isServing = true;
    const fired: unknown[] = [];
    const context = owner === 'a test' ? undefined : newContext(1, owner === 'a copy');
    contexts.run(context, () => setTimeout((argument) => fired.push(Date.now(), argument), delay, 'a'));
    setTimeout(() => clock.pause(), 10);
    setTimeout(() => clock.resume(), 30);
    vi.advanceTimersByTime(1000);
    expect(fired).toEqual([expected, 'a']);
  },
);
