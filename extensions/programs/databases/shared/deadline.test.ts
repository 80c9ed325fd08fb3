import { afterEach, expect, it, vi } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { Deadline, expectInTime, lastLines, serverTimeout } from './deadline.ts';

afterEach(() => void vi.unstubAllEnvs().useRealTimers());

const LINES = Array.from({ length: 25 }, (_, at) => `line ${at}`);

it.each([
  [undefined, 1, 120_000],
  ['', 5, 600_000],
  ['0.0015', 1, 2],
  ['1e9', 1, 2 ** 31 - 1],
])('LOCKSTEP_SERVER_TIMEOUT=%s with the factor %d allows %d ms', (stated, factor, ms) => {
  vi.stubEnv('LOCKSTEP_SERVER_TIMEOUT', stated);
  expect(serverTimeout(factor)).toBe(ms);
});

it.each(['0', '-1', 'soon'])('refuses LOCKSTEP_SERVER_TIMEOUT=%s', (stated) => {
  vi.stubEnv('LOCKSTEP_SERVER_TIMEOUT', stated);
  expect(serverTimeout).toThrow(`must be a number of seconds, and is '${stated}'`);
});

it('counts the time of all waits from the start of the deadline', async () => {
  vi.stubEnv('LOCKSTEP_SERVER_TIMEOUT', '2').useFakeTimers().advanceTimersByTime(100);
  const deadline = new Deadline('it has not started', `${temporaryProject({})}/log`);
  expect(await deadline.limit(Promise.resolve(1))).toBe(1);
  expect(vi.getTimerCount()).toBe(0);
  vi.advanceTimersByTime(500);
  const waiting = deadline.limit(new Promise(() => undefined));
  vi.advanceTimersToNextTimer();
  await expect(waiting).rejects.toThrow(/^it has not started within 2 s .* Its log is empty$/);
  expect(performance.now()).toBe(2100);
  deadline.check();
  vi.advanceTimersByTime(1);
  expect(() => deadline.check()).toThrow('it has not started');
});

it('quotes the last twenty lines of a log, or of a tool that was killed', () => {
  const text = LINES.join('\n\n');
  expect(lastLines(`${temporaryProject({ log: text })}/log`)).toEqual(LINES.slice(5));
  expectInTime('psql', { killed: false });
  expect(() => expectInTime('psql', { killed: true, stdout: text })).toThrow(
    `ends with:\n${LINES.slice(5).join('\n')}`,
  );
});
