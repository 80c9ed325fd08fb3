import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { ExpectedService, ServedCount } from '../../sim/index.ts';
import type { ExclusionCause } from '../../sim/runs/results/activity.ts';
import { NO_MAJORITY, PENDING_AT_END } from '../../sim/checks/service/request-excuses.ts';
import { seedText } from '../seed.ts';

/** The words that follow a number of excused requests, in the order in which they are listed. */
const CAUSES: readonly (readonly [ExclusionCause, string])[] = [
  ['pending', PENDING_AT_END.cause],
  ['queueFull', 'at a full queue behind those'],
];

/** Says how many of all requests were served, and then what became of the others. */
export function formatExpectedService(service: ExpectedService): string[] {
  return [formatServed(service), ...formatUnserved(service)];
}

/** Lists the failed requests by cause, those that no client has sent, and the excused ones by excuse. */
export function formatUnserved({ expected, inOutages: withoutMajority }: ExpectedService): string[] {
  const failures = formatFailures(expected).join(', ');
  const excused = [
    ...formatUnlessNone(unservedIn(withoutMajority), NO_MAJORITY.cause),
    ...CAUSES.flatMap(([cause, words]) => formatUnlessNone(expected.excluded?.[cause] ?? 0, words)),
  ];
  return [
    ...formatUnlessNone(failedIn(expected), failures === '' ? 'failed' : `failed: ${failures}`),
    ...formatUnlessNone(unsentIn(expected), 'never sent (workload.rate)'),
    ...(excused.length === 0 ? [] : [`exempt: ${excused.join(', ')}`]),
  ];
}

/** Like {@link formatExpectedService}, in one phrase that has only the main cause of the failures. */
export function formatExpectedServiceBriefly(service: ExpectedService): string[] {
  const { expected, inOutages: withoutMajority } = service;
  const failed = failedIn(expected);
  const excused = unservedIn(expected) - failed - unsentIn(expected) + unservedIn(withoutMajority);
  const phrases = [
    formatServed(service),
    ...formatUnlessNone(excused, 'exempt'),
    ...formatUnlessNone(unsentIn(expected), 'never sent'),
    ...formatUnlessNone(failed, `failed${formatMainCause(expected, failed)}`),
  ];
  return [phrases.join(', ')];
}

function formatMainCause({ causes = [] }: ServedCount, failed: number): string {
  const [main] = causes.toSorted((a, b) => b.times - a.times);
  return main === undefined
    ? ''
    : ` (${main.times === failed && !main.cause.startsWith('×') ? '' : `${count(main.times)} `}${main.cause})`;
}

function formatServed({ expected, inOutages: withoutMajority }: ExpectedService): string {
  const asked = expected.asked + withoutMajority.asked;
  const served = expected.served + withoutMajority.served;
  const total = formatCount(asked, 'request');
  if (served < asked) return `${count(served)} of ${total} served`;
  const despite =
    withoutMajority.asked === 0
      ? ''
      : `, ${count(withoutMajority.asked)} despite a temporary loss of the majority`;
  return `${asked === 1 ? '' : 'all '}${total} served${despite}`;
}

function unservedIn({ asked, served }: ServedCount): number {
  return asked - served;
}

/** The number of requests that the system has failed. */
function failedIn(all: ServedCount): number {
  return CAUSES.reduce(
    (rest, [cause]) => rest - (all.excluded?.[cause] ?? 0),
    unservedIn(all) - unsentIn(all),
  );
}

function unsentIn({ excluded }: ServedCount): number {
  return excluded?.unsent ?? 0;
}

function formatFailures({ causes = [] }: ServedCount): string[] {
  return causes.map(({ cause, setting, times, firstSeed }) => {
    const notes = [setting ?? [], firstSeed === undefined ? [] : `seed ${seedText(firstSeed)}`].flat();
    return `${count(times)} ${cause}${notes.length === 0 ? '' : ` (${notes.join(', ')})`}`;
  });
}

function formatUnlessNone(requests: number, words: string): string[] {
  return requests === 0 ? [] : [`${count(requests)} ${words}`];
}
