import { COMMAND, shellQuote } from '../../../../../reports/index.ts';
import type { Seed } from '../../../../../reports/index.ts';
import { SECOND } from '../../../../../sim/index.ts';
import type { Micros } from '../../../../../sim/index.ts';

/** The default of `-timeout`, as in `go test`, but in virtual time. */
export const DEFAULT_TIMEOUT: Micros = 600 * SECOND;

/** The default of `-parallel`. Go's is the number of processors, but parallel tests should meet with every seed. */
export const DEFAULT_PARALLEL = 4;

/** The options of `lockstep go test` that decide what a seed does. */
export interface TestSettings {
  /** The folder in which `go` runs, as given. */
  readonly folder: string;
  readonly tags: readonly string[];
  readonly short: boolean;
  readonly skip: string | null;
  /** The value of `--with`: a pattern for the tests that run in the process of each selected one. */
  readonly companions: string | null;
  readonly count: number;
  readonly parallel: number;
  readonly timeout: Micros;
  readonly checksLeaks: boolean;
  readonly env: Readonly<Record<string, string>>;
  /** The arguments after `-args`. */
  readonly args: readonly string[];
}

/** A request to run the tests of Go packages. */
export interface GoTestRequest extends TestSettings {
  readonly patterns: readonly string[];
  /** The value of `-run`; empty for all tests. */
  readonly run: string;
  /** One seed, or a range. `to` is Infinity if only `forMs` ends it. */
  readonly seeds: { readonly only: Seed } | { readonly from: number; readonly to: number };
  /** Whether each test gets only as many of the seeds as its share of the default budget pays for. */
  readonly hasBudget: boolean;
  /** The version of Go with which the one seed has failed, if that is given. */
  readonly failedWith: string | null;
  readonly forMs: number | null;
  /** Null for one job per processor. */
  readonly jobs: number | null;
  readonly failsFast: boolean;
  /** Whether a test that fails with every seed may run outside the simulation. */
  readonly runsNatively: boolean;
  /** Whether the results need the output of passing runs too. */
  readonly keepsOutput: boolean;
}

/** The flags that `go test` and Lockstep share, as far as they differ from Lockstep's defaults. */
export function sharedFlags({ tags, short, skip, parallel }: TestSettings): readonly string[] {
  return [
    ...(tags.length === 0 ? [] : [`-tags=${tags.join(',')}`]),
    ...(short ? ['-short'] : []),
    ...(skip === null ? [] : [`-skip=${skip}`]),
    ...(parallel === DEFAULT_PARALLEL ? [] : [`-parallel=${parallel}`]),
  ];
}

/** The arguments of a test binary, after the one that selects its tests. */
export function binaryArguments({
  short,
  skip,
  count,
  parallel,
  timeout,
  args,
}: TestSettings): readonly string[] {
  return [
    ...['-test.v', `-test.count=${count}`, `-test.parallel=${parallel}`, `-test.timeout=${timeout}us`],
    ...(short ? ['-test.short'] : []),
    ...(skip === null ? [] : [`-test.skip=${skip}`]),
    ...args,
  ];
}

/**
 * The command that repeats one run. `target` names the package, `pattern` is the test's value of `-run`, and `go` is
 * the Go version that built the test.
 */
export function replayCommandOf(
  settings: TestSettings,
  {
    target,
    pattern,
    seed,
    go,
  }: { readonly target: string; readonly pattern: string; readonly seed: Seed; readonly go: string },
): string {
  const { folder, companions, count, timeout, checksLeaks, env, args } = settings;
  const words = [
    ...(folder === '.' ? [] : ['-C', folder]),
    ...[target, '-run', pattern, '--seed', String(seed), '--failed-with', go, '-v'],
    ...(companions === null ? [] : ['--with', companions]),
    ...sharedFlags(settings),
    ...(count === 1 ? [] : [`-count=${count}`]),
    ...(timeout === DEFAULT_TIMEOUT ? [] : [`-timeout=${timeout / 1000}ms`]),
    ...(checksLeaks ? ['--leaks'] : []),
    ...Object.entries(env).flatMap((variable) => ['--env', variable.join('=')]),
    ...(args.length === 0 ? [] : ['-args', ...args]),
  ];
  return `${COMMAND} go test ${words.map(shellQuote).join(' ')}`;
}
