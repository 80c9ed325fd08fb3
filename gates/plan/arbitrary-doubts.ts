import type * as fc from 'fast-check';
import type { ObligationResult } from '../../sim/index.ts';
import { unitDoubts } from '../../sim/property/obligations.ts';
import { unknownOptions } from '../loop/option-doubts.ts';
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
const reported = new Set<ObligationResult>();
let hasAnyDoubt = false;

/** Marks an arbitrary that ignores or misreads one of its options. `name` is the function that has made it. */
export function withOptionDoubts<A>(
  name: string,
  options: object,
  arbitrary: fc.Arbitrary<A>,
): fc.Arbitrary<A> {
  const doubts = [
    ...unknownOptions(name, options, OPTIONS),
    ...('span' in options ? unitDoubts(name, 'span', Number(options.span)) : []),
  ];
  if (doubts.length === 0) return arbitrary;
  hasAnyDoubt = true;
  return arbitrary.map((value) => {
    for (const each of doubts) reported.add(each);
    return value;
  });
}

/** Returns the doubts of the marked arbitraries from which this one is built. */
export function arbitraryDoubts<A>(arbitrary: fc.Arbitrary<A>): readonly ObligationResult[] {
  if (!hasAnyDoubt) return [];
  reported.clear();
  const values = drawnValues(arbitrary, 0);
  for (let done = 0; done < SAMPLES; done += 1) values.next();
  return [...reported];
}
