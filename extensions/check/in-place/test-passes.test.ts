import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Refusal } from './databases/database-server.ts';
import type { RunEnd } from './in-place-run.ts';
import { check, sending } from './testing/check-in-memory.ts';
import type { Tests } from './testing/check-in-memory.ts';
import { inVirtualTime } from './testing/virtual-time.ts';

describe('the passes over the tests', () => {
  const LINES = ['POST /visits', 'POST /add/sold', 'PUT /add/likes', 'GET /report'];
  const refusal = { error: new Refusal('no copy', ['Advice.']) };
  const scripted =
    (...passes: [requests: number, end?: Partial<RunEnd>][]): Tests =>
    async (service, pass) => {
      await sending(...LINES.slice(0, passes[pass][0]))(service);
      return { exit: 'exit code 1', ...passes[pass][1] };
    };
  const SUCCEEDS = { exit: 'exit code 0' };
  const FAILED = 'they have failed in every run';
  const STALLS = { stall: { pid: 7, testFile: null, request: 'POST /visits', symptom: 'idle' } };

  it.each([
    ['succeed the second time', [[1], [2, SUCCEEDS]], null, null],
    ['fail at the same request', [[1], [1]], null, null],
    ['get further once', [[1], [2], [2]], null, null],
    ['get further each time', [[1], [2], [3]], 'got further each time', null],
    ['succeed the third time', [[1], [2], [3, SUCCEEDS]], null, null],
    ['time out', [[1, { exit: null, hasTimedOut: true }]], 'raise --max-silence', null],
    ['time out only once', [[1], [1, { exit: null, hasTimedOut: true }]], null, null],
    [
      'are killed',
      [
        [1, { exit: 'signal SIGKILL' }],
        [1, { exit: 'exit code 137' }],
      ],
      'killed (signal SIGKILL)',
      null,
    ],
    [
      'are killed, and then send nothing',
      [
        [1, { exit: 'exit code 139' }],
        [0, SUCCEEDS],
      ],
      'killed',
      'sent only 0 of 1 request',
    ],
    [
      'stall once',
      [
        [1, STALLS],
        [2, SUCCEEDS],
      ],
      null,
      null,
    ],
    [
      'stall, although their exit code is 0',
      [
        [1, { ...STALLS, ...SUCCEEDS }],
        [1, SUCCEEDS],
      ],
      null,
      null,
    ],
    [
      'stall each time',
      [
        [1, STALLS],
        [1, STALLS],
        [1, STALLS],
      ],
      'a stalled process',
      null,
    ],
    ['stall only the third time', [[1], [2], [3, STALLS], [3, SUCCEEDS]], null, null],
    [
      'stall, and then time out',
      [
        [1, STALLS],
        [1, { exit: null, hasTimedOut: true }],
      ],
      'raise --max-silence',
      null,
    ],
    ['send half as much', [[2], [1]], null, null],
    ['send less than half', [[3], [1]], null, 'sent only 1 of 3 requests'],
    ['succeed with less than half', [[3], [1, SUCCEEDS]], null, null],
    ['are refused the second time', [[1], [2, { failure: refusal }]], null, 'was stopped: no copy'],
  ])(
    'end if they %s',
    inVirtualTime(async (_name, passes, cutShort, note) => {
      // No route has this finding, so each is only replayed, in the first pass that reaches it and after a stall.
      const report = await check(scripted(...passes), { only: 'race POST /other (stock)' });
      const requests = Math.max(...passes.map(([count]) => count));
      const [replayedAfterStall = 0] = passes.find(([, end]) => end?.stall !== undefined) ?? [];
      expect(report.passes).toHaveLength(passes.length);
      expect(report).toMatchObject({
        requests,
        experiments: requests + Number(replayedAfterStall),
        cutShort: cutShort === null ? undefined : (expect.stringContaining(cutShort) as unknown),
      });
      const notes = report.notes.filter((each) => !each.includes(FAILED));
      expect(notes.slice(0, -1)).toEqual(note === null ? [] : [expect.stringContaining(note)]);
    }),
  );

  it(
    'explain why the first one is of no use',
    inVirtualTime(async () => {
      const lines = Array.from({ length: 30 }, (_, at) => `failed at ${at}`);
      const output = lines.join('\n \n    at test.js\n');
      await expect(
        check(scripted([0, { output, connectionErrors: ['No server.'] }]), { tests: ['a && b'] }),
      ).rejects.toMatchObject({
        message: "'a && b' has sent no HTTP request to a Node server (exit code 1)",
        notes: [
          ...lines.slice(5).map((line) => `  ${line}`),
          'No server.',
          'The whole output is in out/check/tests.log.',
          'WARNING: a role remains',
        ],
      });
      await expect(check(scripted([1, { hasSeenDatabase: false, exit: null }]))).rejects.toThrow(
        /^'npm test' has used no .*\(it was ended\)/,
      );
      await expect(check(scripted([0, { failure: refusal }]))).rejects.toMatchObject({
        message: 'check --in-place has stopped the tests: no copy',
        notes: ['Advice.', 'WARNING: a role remains'],
      });
    }),
  );

  it(
    'leave the check incomplete unless one of them succeeds, whatever the tests have lacked',
    inVirtualTime(async () => {
      expect((await check(scripted([1], [1]))).omissions).toMatchObject([
        { text: expect.stringContaining(FAILED) as string },
      ]);
      expect((await check(scripted([1], [1, SUCCEEDS]))).omissions).toEqual([]);
      expect((await check(scripted([1], [1, { exit: null }]))).omissions).toEqual([]);
    }),
  );

  it(
    "name the refused servers, and never advise allowing a database's",
    inVirtualTime(async () => {
      const refusedServers = ['localhost:5433', 'localhost:9000'];
      const { notes } = await check(scripted([1, { ...SUCCEEDS, refusedServers, databasePorts: [5433] }]));
      expect(notes).toContainEqual(expect.stringContaining('pass --allow localhost:9000 if'));
      expect(notes).toContainEqual(expect.stringContaining('database server at localhost:5433:'));
    }),
  );

  it(
    'pass an internal error on',
    inVirtualTime(async () => {
      const failure = { error: new TypeError('a bug') };
      await expect(check(scripted([0, { failure }]))).rejects.toBe(failure.error);
      await expect(check(scripted([1], [0, { failure }]))).rejects.toBe(failure.error);
    }),
  );

  it(
    'end without experiments after Ctrl-C, and leave a log',
    inVirtualTime(async () => {
      const report = await check(
        scripted([1, { hasSeenDatabase: false, output: 'red' }]),
        {},
        { isPressed: true },
      );
      expect(report).toMatchObject({ isInterrupted: true, experiments: 0 });
      expect(readFileSync(join(report.directory, report.testRun.log), 'utf8')).toBe('red');
    }),
  );
});
