import * as fc from 'fast-check';
import type { Micros, Claim, RunSpan } from '../../sim/index.ts';
import { MILLISECOND, formatDuration } from '../../sim/index.ts';
import { gap } from '../../sim/checks/property/claim.ts';
import { unitHint } from '../../sim/checks/property/obligations.ts';
import { expectKnown } from '../../sim/primitives/values/expect-known.ts';
import { drawnValues } from '../shrink/drawn-values.ts';

/** The options of all arbitraries, because users pass one object to several of them. */
const OPTIONS = [
  'nodes',
  'span',
  'timeout',
  'favourites',
  'near',
  'messageKinds',
  'kinds',
  'driftPpm',
  'atMost',
  'bodies',
  'latency',
  'loss',
  'duplicate',
  'reorder',
  'diskLatency',
];

/** The number of values that are drawn to find doubts. A part may be only one of several alternatives. */
const SAMPLES = 20;

/** The doubts of the arbitraries that have generated a value. A gate cannot see the parts of its arbitrary otherwise. */
const reported = new Set<Claim>();
let hasAnyDoubt = false;

/** The option `span` with which each plan of `faultPlans` was drawn. */
export const SPANS = new WeakMap<object, Micros>();

/** A span in milliseconds is a thousandth of what its author has meant. */
const MIN_SPAN_SHARE = 1 / 500;

/** Returns a doubt if the faults of a drawn plan can reach only the very start of its run. */
export function spanDoubts(plan: object | undefined, { chaos }: RunSpan): readonly Claim[] {
  const span = (plan && SPANS.get(plan)) ?? chaos;
  if (span >= MIN_SPAN_SHARE * chaos) return [];
  const reason = `because its option span covers only the first ${formatDuration(span)} of the run`;
  return [gap('faultPlans', reason, unitHint(span))];
}

/**
 * Marks an arbitrary whose durations may be in the wrong unit. `name` is the function that has made it.
 *
 * @throws {TypeError} if an option is unknown
 */
export function withOptionDoubts<A>(
  name: string,
  options: object,
  arbitrary: fc.Arbitrary<A>,
): fc.Arbitrary<A> {
  expectKnown(name, options, OPTIONS);
  const doubts = ['span', 'timeout'].flatMap((key) => {
    const micros = Number(Reflect.get(options, key));
    // 1 is the usual way to ask for no such time.
    if (!(micros > 1 && micros < MILLISECOND)) return [];
    return gap(name, `because its option ${key} is only ${micros} µs`, unitHint(micros));
  });
  if (doubts.length === 0) return arbitrary;
  hasAnyDoubt = true;
  return arbitrary.map((value) => {
    for (const each of doubts) reported.add(each);
    return value;
  });
}

/** Returns the doubts of the marked arbitraries from which this one is built. */
export function arbitraryDoubts<A>(arbitrary: fc.Arbitrary<A>): readonly Claim[] {
  if (!hasAnyDoubt) return [];
  reported.clear();
  const values = drawnValues(arbitrary, 0);
  for (let done = 0; done < SAMPLES; done += 1) values.next();
  return [...reported];
}

/** Returns a doubt for each setting of `fc.configureGlobal` that a gate ignores, unless the gate has its own. */
export function globalSettingDoubts(own: {
  readonly runs?: number;
  readonly budget?: string;
  readonly seed?: unknown;
}): readonly Claim[] {
  const { numRuns, seed } = fc.readConfigureGlobal();
  const ignored = [
    ...(numRuns !== undefined && (own.runs ?? own.budget) === undefined ? [['numRuns', 'runs']] : []),
    ...(seed !== undefined && own.seed === undefined ? [['seed', 'seed']] : []),
  ];
  return ignored.map(([name, option]) =>
    gap(
      `the ${name} of fc.configureGlobal`,
      'because a gate ignores it',
      `Give the gate the option ${option}.`,
    ),
  );
}
