import { MAX_SEEDS } from './runner/seed-budget.ts';
import { DEFAULT_PARALLEL, DEFAULT_TIMEOUT } from './runner/test-request.ts';
import type { GoTestRequest } from './runner/test-request.ts';
import { CommandError } from '../../../../runner/host/command-error.ts';
import { durationValue } from '../../../../runner/host/option-values.ts';
import { SECOND } from '../../../../sim/index.ts';
import type { JunitOptions, ShowOptions } from '../../../../cli/options/command-request.ts';
import { jobsOf, junitOf } from '../../../../cli/options/raw-options.ts';
import type { RawOptions } from '../../../../cli/options/raw-options.ts';
import { integerValue, pathValue, seedRangeValue, seedValue } from '../../../../cli/options/values.ts';
import type { Request, SubcommandArguments } from '../../../../cli/subcommand.ts';

/** The longest timeout, which `-timeout 0` stands for. */
const MAX_TIMEOUT = 24 * 3600 * SECOND;

const MAX_COUNT = 1_000_000;

/** The command line of `go test`. */
export interface GoTestCommand extends GoTestRequest, JunitOptions, Request {
  /** The flags of `go test` that are given, and so take precedence over `GOFLAGS`. */
  readonly givenFlags: readonly string[];
}

/** The flags with a value that `GOFLAGS` can have too, each with the function that reads it. */
export const RUN_FLAGS: Readonly<Record<string, (text: string) => Partial<GoTestRequest>>> = {
  run: (run) => ({ run }),
  skip: (text) => ({ skip: text || null }),
  count: (text) => ({ count: integerValue('-count', text, 1, MAX_COUNT) }),
  parallel: (text) => ({ parallel: integerValue('-parallel', text, 1, MAX_COUNT) }),
  timeout: (text) => ({ timeout: timeoutValue(text) }),
};

/**
 * Converts the arguments of `go test` to its request.
 *
 * @throws {CommandError} of kind `usage` if they are invalid
 */
export function readGoTest({
  positionals: [word, ...patterns],
  own,
  repeated = {},
  raw,
}: SubcommandArguments): Omit<GoTestCommand, 'command' | keyof ShowOptions> {
  if (word !== 'test')
    throw new CommandError('usage', `go has only the command test, as in go test ./..., and not '${word}'`);
  const text = (name: string): string | undefined => (typeof own[name] === 'string' ? own[name] : undefined);
  const defaults = {
    patterns: patterns.length === 0 ? ['.'] : patterns,
    folder: pathValue('-C', text('C') ?? '.'),
    run: '',
    skip: null,
    companions: text('with') || null,
    short: own['short'] === true,
    tags: (text('tags') ?? '').split(/[,\s]+/).filter((tag) => tag !== ''),
    count: 1,
    parallel: DEFAULT_PARALLEL,
    timeout: DEFAULT_TIMEOUT,
    checksLeaks: own['leaks'] === true,
    env: Object.fromEntries((repeated['env'] ?? []).map(variableValue)),
    args: repeated['arg'] ?? [],
    seeds: seedsOf(raw),
    hasBudget: (raw.seed ?? raw.seeds ?? raw.for) === undefined,
    failedWith: text('failedWith') ?? null,
    forMs: raw.for === undefined ? null : durationValue('--for', raw.for) / 1000,
    jobs: jobsOf(raw),
    failsFast: own['failfast'] === true,
    runsNatively: own['native'] === true,
    keepsOutput: raw.verbose === true || raw.json === true,
    junit: junitOf(raw),
    givenFlags: [
      ...Object.keys(own),
      ...(raw.json === true ? ['json'] : []),
      ...(raw.verbose === true ? ['v'] : []),
    ],
  };
  return Object.entries(RUN_FLAGS).reduce<ReturnType<typeof readGoTest>>((request, [name, read]) => {
    const value = text(name);
    return value === undefined ? request : { ...request, ...read(value) };
  }, defaults);
}

function seedsOf({ seed, seeds, for: time }: RawOptions): GoTestRequest['seeds'] {
  if (seed === undefined)
    return seeds === undefined
      ? { from: 1, to: time === undefined ? MAX_SEEDS : Infinity }
      : seedRangeValue(seeds);
  if (seeds !== undefined || time !== undefined)
    throw new CommandError('usage', '--seed cannot be used with --seeds or --for: use only one');
  if (seed === true) throw new CommandError('usage', '--seed needs a value with go test, such as 17');
  return { only: seedValue(seed) };
}

function timeoutValue(text: string): number {
  // Go's durations can have several parts, as in 1m30s.
  const parts = text.split(/(?<=[a-z])(?=\d)/).filter((part) => !/^0+[a-z]*$/.test(part));
  const sum = parts.reduce((all, part) => all + durationValue('-timeout', part), 0);
  return sum === 0 ? MAX_TIMEOUT : Math.min(MAX_TIMEOUT, sum);
}

function variableValue(text: string): readonly [string, string] {
  const [, name, value = ''] = /^([^=\0]+)=([^\0]*)$/.exec(text) ?? [];
  if (name === undefined) throw new CommandError('usage', `--env takes NAME=VALUE, not '${text}'`);
  return [name, value];
}
