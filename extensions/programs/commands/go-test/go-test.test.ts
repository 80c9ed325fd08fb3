import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { splitTestFlags } from '../../go/compile/go-flags.ts';
import { createBackend } from '../../../../runner/create-backend.ts';
import { replayCommandOf } from './runner/test-request.ts';
import { CommandError } from '../../../../runner/host/command-error.ts';
import { SECOND } from '../../../../sim/index.ts';
import { readArguments } from '../../../../cli/testing/read-arguments.ts';
import { Sandbox } from '../../../../cli/testing/sandbox.ts';
import { withGoFlags } from './go-flags.ts';
import { withGoflags } from './goflags-defaults.ts';
import type { GoTestCommand } from './read-go-test.ts';

function requestOf(...words: readonly string[]): GoTestCommand {
  const reading = readArguments(['go', 'test', ...words], { version: '', colours: false });
  if (reading.kind !== 'request') throw new Error('this is no request');
  return reading.request as GoTestCommand;
}

describe('the arguments of go test', () => {
  it.each([
    [
      '',
      {
        patterns: ['.'],
        seeds: { from: 1, to: 300 },
        hasBudget: true,
        timeout: 600 * SECOND,
        checksLeaks: false,
      },
    ],
    ['-run A/b ./a -short -v ./b', { patterns: ['./a', './b'], run: 'A/b', short: true, verbose: true }],
    ['-run=A -test.short=false -json', { run: 'A', short: false, json: true, keepsOutput: true }],
    ['-run -v -skip --json', { run: '-v', skip: '--json', json: false }],
    ['-tags a,b -count=1 -p 3 -C sub', { tags: ['a', 'b'], count: 1, jobs: 3, folder: 'sub' }],
    ['-timeout 1m30s', { timeout: 90 * SECOND }],
    ['-timeout 0', { timeout: 86_400 * SECOND }],
    ['--for 1m', { seeds: { from: 1, to: Infinity }, forMs: 60_000, hasBudget: false }],
    ['--seeds 1..300', { seeds: { from: 1, to: 300 }, hasBudget: false }],
    ['--seed 7 --leaks --native', { seeds: { only: 7 }, checksLeaks: true, runsNatively: true }],
    ['--env A=b=c --env B= -args -v x', { env: { A: 'b=c', B: '' }, args: ['-v', 'x'], keepsOutput: false }],
  ])('reads %j', (line, expected) => {
    expect(requestOf(...line.split(' ').filter(Boolean))).toMatchObject(expected);
  });

  it.each([
    ['-race', 'the race detector does not run'],
    ['-update', 'goes after -args'],
    ['-short=perhaps', 'true or false'],
    ['--seed 1 --seeds 1..2', 'use only one'],
    ['--env A', 'NAME=VALUE'],
    ['--scenario calm', 'cannot be used with go'],
    ['-run', 'the value is missing'],
  ])('refuses %j', (line, message) => {
    expect(() => requestOf(...line.split(' '))).toThrow(message);
  });

  it('are rewritten or refused, whatever they are', async () => {
    const word = fc.oneof(
      fc.string(),
      fc.constantFrom('-run', '-v=', '-args', '--env', '-C', '-constructor'),
    );
    const property = fc.property(fc.array(word), (words) => {
      try {
        expect(withGoFlags(words).every((each) => typeof each === 'string')).toBe(true);
      } catch (error) {
        expect(error).toBeInstanceOf(CommandError);
      }
    });
    await fc.assert(property, { seed: 1 });
  });

  it('come back from the command that replays a run', () => {
    const line =
      '-C sub -tags a,b -short -skip B --with C -count 2 -parallel 9 -timeout 90s --leaks --env A=b -args -x';
    const request = requestOf(...line.split(' '));
    const run = { target: './a', pattern: 'TestA', seed: 7, go: 'go1.27.3' };
    const replay = replayCommandOf(request, run).replace(/.* go test /, '');

    expect(requestOf(...replay.split(' '))).toEqual({
      ...request,
      patterns: ['./a'],
      run: 'TestA',
      seeds: { only: 7 },
      hasBudget: false,
      failedWith: 'go1.27.3',
      verbose: true,
      keepsOutput: true,
      givenFlags: expect.anything() as unknown,
    });
  });
});

describe('the test flags in GOFLAGS', () => {
  const withFlags = (goflags: string, ...words: readonly string[]) =>
    withGoflags(requestOf(...words), splitTestFlags(goflags).forTests);

  it('apply, or else are named', () => {
    const { request, notes } = withFlags("-short -mod=mod --test.count=3 '-run=A B' -race -shuffle=on");

    expect(request).toMatchObject({ short: true, count: 3, run: 'A B' });
    expect(notes).toEqual([
      "Using -short --test.count=3 '-run=A B' from GOFLAGS.",
      'Ignoring -race -shuffle=on in GOFLAGS.',
    ]);
  });

  it('yield to the command line, even where that gives a default', () => {
    const { request, notes } = withFlags('-short -count=3 -run=A', '-short=false', '-count=1', '-run=');

    expect(request).toMatchObject({ short: false, count: 1, run: '' });
    expect(notes).toEqual([]);
  });

  it('do not change a replay', () => {
    expect(withFlags('-count=3', '--seed', '1', '--failed-with', 'go1.26.8').request.count).toBe(1);
  });

  it.each(['-count=many', '-run', '-short=perhaps'])('refuse %s', (flag) => {
    expect(() => withFlags(flag)).toThrow(CommandError);
  });

  it('are separated from the others, and no flag is lost', async () => {
    const flag = fc.oneof(
      fc.stringMatching(/^[-=\w]+$/),
      fc.constantFrom('-v', '-constructor', '"-skip=a b"'),
    );
    const property = fc.property(fc.array(flag), (flags) => {
      const { forTests, others } = splitTestFlags(flags.join(' '));
      const kept = [...forTests.map(({ text }) => text), ...others.split(' ').filter(Boolean)];
      expect(kept.toSorted()).toEqual(flags.toSorted());
    });
    await fc.assert(property, { seed: 1 });
  });
});

it('says what to install if there is no Go', async () => {
  const sandbox = new Sandbox();
  sandbox.environment = { PATH: sandbox.directory };

  expect(await sandbox.run(createBackend(sandbox.host()), 'go', 'test', './...')).toBe(2);
  expect(sandbox.stderr).toMatch(/no `go` on the PATH\. Install Go 1\.27/);
  sandbox.remove();
});
