import { afterEach, expect, it, vi } from 'vitest';
import { beat, heartbeat, isLeavingStep, suspendHeartbeat } from './heartbeat.ts';

afterEach(() => {
  beat(false);
  vi.restoreAllMocks();
});

const read = (): number => Atomics.load(heartbeat, 0);

it('gives each step a new positive number, and is 0 between steps and while a step is suspended', () => {
  const calls = [
    [beat, true],
    [beat, true],
    [suspendHeartbeat, true],
    [beat, true],
    [suspendHeartbeat, false],
    [beat, false],
    [suspendHeartbeat, false],
  ] as const;
  const seen = calls.map(([call, argument]) => {
    call(argument);
    return read();
  });
  expect(seen.map(Math.sign)).toEqual([1, 1, 0, 0, 1, 0, 0]);
  expect(new Set(seen).size).toBe(4);
});

it('keeps a step that the watchdog has claimed from ending, until the claim times out', () => {
  beat(true);
  const claim = (heartbeat[0] = -read());
  const waits: unknown[] = [];
  vi.spyOn(Atomics, 'wait').mockImplementation((_array, _index, value) =>
    waits.push([value, isLeavingStep()]) < 2 ? 'ok' : 'timed-out',
  );
  beat(false);
  expect(waits).toEqual([
    [claim, true],
    [claim, true],
  ]);
  expect(read()).toBe(0);
  expect(isLeavingStep()).toBe(false);
});
