import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { ExpectedService, ServedCount } from '../../sim/index.ts';
import type { ExclusionCause } from '../../sim/results/activity.ts';
import { seedText } from '../seed.ts';

/** The words that follow a number of requests, in the order in which they are listed. */
const CAUSES: readonly (readonly [ExclusionCause, string])[] = [
  ['pending', 'still pending at the end'],
  ['queueFull', "refused by the client's own queue"],
  ['neverArrived', 'timed out before reaching a server'],
];

/**
 * Says how many requests were served when they should have been, and how many during injected outages. The first figure
 * omits the requests that the system has not failed, and lists them.
 */
export function formatExpectedService({ condition, expected, inOutages }: ExpectedService): string[] {
  const format = (served: number, total: number, when: string): string[] =>
    total === 0 ? [] : [`${count(served)} of ${formatCount(total, 'request')} served ${when}`];
  const [failures, excluded] = [formatFailures(expected), formatExcluded(expected)];
  return [
    ...format(expected.served, expected.served + failedIn(expected), `with ${condition}`),
    ...(failures.length === 0 ? [] : [`failed: ${failures.join(', ')}`]),
    ...(excluded.length === 0 ? [] : [`not counted: ${excluded.join(', ')}`]),
    ...format(inOutages.served, inOutages.asked, 'despite an injected outage'),
  ];
}

/** Like {@link formatExpectedService}, in one phrase. */
export function formatExpectedServiceBriefly({ condition, expected, inOutages }: ExpectedService): string[] {
  const asked = expected.asked + inOutages.asked;
  const served = expected.served + inOutages.served;
  const total = formatCount(asked, 'request');
  if (served === asked) {
    const although =
      inOutages.asked === 0 ? '' : `, although ${count(inOutages.asked)} met an injected outage`;
    return [`${asked === 1 ? '' : 'all '}${total} served${although}`];
  }
  const inOutage = inOutages.asked - inOutages.served;
  const [commonest] = formatFailures(expected);
  const causes = [
    ...formatUnlessNone(
      failedIn(expected),
      `failed despite ${condition}${commonest === undefined ? '' : ` (${commonest})`}`,
    ),
    ...formatExcluded(expected),
    ...formatUnlessNone(inOutage, 'met an injected outage'),
  ];
  const rest = served + inOutage === asked ? 'the rest met an injected outage' : causes.join(', ');
  return [`${count(served)} of ${total} served; ${rest}`];
}

/** The number of requests that the system has failed. */
function failedIn({ asked, served, excluded = {} }: ServedCount): number {
  return CAUSES.reduce((rest, [cause]) => rest - (excluded[cause] ?? 0), asked - served);
}

function formatFailures({ failures = [] }: ServedCount): string[] {
  return failures.map(({ reason, times, firstSeed }) => {
    return `${count(times)} × ${reason}${firstSeed === undefined ? '' : ` (seed ${seedText(firstSeed)})`}`;
  });
}

function formatExcluded({ excluded = {} }: ServedCount): string[] {
  return CAUSES.flatMap(([cause, words]) => formatUnlessNone(excluded[cause] ?? 0, words));
}

function formatUnlessNone(requests: number, words: string): string[] {
  return requests === 0 ? [] : [`${count(requests)} ${words}`];
}
