import { count, formatCount, duration, moment } from '../../sim/format/text/number-format.ts';
import type { FailureShare } from '../../sim/index.ts';
import type { DescribedEvent } from '../failure/described-event.ts';
import { seedText } from '../seed.ts';
import type { Seed } from '../seed.ts';
import { headed, wrappedInto } from './columns.ts';
import type { Paint } from './paint.ts';
import { SUMMARY_WIDTH, summaryFacts } from './summary-facts.ts';
import { scenarioTitle } from '../text/scenario-title.ts';

/** With which event a failure became likely. */
export interface DecisiveEvent {
  readonly scenario: string;
  /** The scenario that ran under that name instead; absent: none. */
  readonly substitute?: string;
  readonly seed: Seed;
  /** Id of the property that the run violates, and the number of the event after which that was seen. */
  readonly property: string;
  readonly last: number;
  /** Whether the run fails from its start on, whatever happens in it. */
  readonly isCertain: boolean;
  /** The events from which it is known to be one: a single one, unless time was up before. */
  readonly events: { readonly first: DescribedEvent; readonly last: DescribedEvent };
  /** How often the run failed again when it went another way before and after them. */
  readonly rise: readonly [before: FailureShare, after: FailureShare];
  /** Continuations that were made, and the real time that took. */
  readonly runs: number;
  readonly realMs: number;
  /** Path of the page that shows it. */
  readonly page?: string;
  readonly next?: string;
}

/** The event with which a failure became likely, for people. */
export function decisiveEventReport(found: DecisiveEvent, paint: Paint): string[] {
  const { seed, property, last, isCertain, events, rise, runs, realMs, page, next } = found;
  const { first, last: latest } = events;
  const isOne = first.n === latest.n;
  const numbers = isOne ? `event ${count(first.n)}` : `events ${count(first.n)} to ${count(latest.n)}`;
  const isOpen = first.n === 1 && latest.n === last && last > 1;
  const head = isCertain ? 'CERTAIN' : isOpen ? 'UNDECIDED' : 'DECIDED';
  const [before, after] = rise;
  const tried: [string, string[]] = [
    'tried',
    [
      `${formatCount(runs, 'continuation')} in ${duration(realMs)}`,
      ...(isOne || isCertain ? [] : ['time limit reached: try --for 5m']),
    ],
  ];
  const links: [string, string[]][] = [
    ['html', page === undefined ? [] : [page]],
    ['next', next === undefined ? [] : [next]],
  ];
  const rows: [string, string[]][] = isCertain
    ? [['start', [`${formatShare(before)}, without any planned fault`]]]
    : [
        ['event', isOne ? eventLines(first) : [`between ${moment(first.at)} and ${moment(latest.at)}`]],
        ['before', [formatShare(before)]],
        ['after', [after.after === last ? 'always: this is the violation' : formatShare(after)]],
      ];
  const place = isCertain ? 'from the start' : `${numbers} of ${count(last)}`;
  return [
    ...headed(
      `${paint.bold(head)}  ${paint.bold(place)}`,
      `${property}, ${scenarioTitle(found)}, seed ${seedText(seed)}`,
    ),
    ...summaryFacts([...rows, tried, ...links], paint.dim),
  ];
}

function eventLines({ at, node, words }: DescribedEvent): string[] {
  const text = [moment(at), node, words.replace(/^FAULT /, '')].filter((part) => part !== null).join('  ');
  return wrappedInto(3, text, SUMMARY_WIDTH);
}

function formatShare({ runs, failed }: FailureShare): string {
  if (runs === 0) return 'not tried';
  return `violated in ${Math.round((100 * failed) / runs)} % of ${formatCount(runs, 'continuation')}`;
}
