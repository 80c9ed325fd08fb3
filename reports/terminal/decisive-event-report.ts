import { count, formatCount, duration, moment } from '../../sim/format/text/number-format.ts';
import type { FailureShare } from '../../sim/index.ts';
import type { DescribedEvent } from '../failure/described-event.ts';
import { seedText } from '../seed.ts';
import type { Seed } from '../seed.ts';
import { formatHeading, wrapToLines } from './columns.ts';
import type { Paint } from './paint.ts';
import { SUMMARY_WIDTH, summaryFacts } from './summary-facts.ts';
import { scenarioTitle } from '../text/scenario-title.ts';

/** The result of the `why` command: the event after which a run's failure became likely. */
export interface DecisiveEvent {
  readonly scenario: string;
  /** The name of the scenario that ran in place of the requested one, if any. */
  readonly substitute?: string;
  readonly seed: Seed;
  /**
   * The id of the violated property. `last` is the number of the event after which the violation was
   * detected.
   */
  readonly property: string;
  readonly last: number;
  /** Whether the run fails from the start, whatever happens in it. */
  readonly isCertain: boolean;
  /** The range of events that contains the decisive one. It is a single event unless time ran out. */
  readonly events: { readonly first: DescribedEvent; readonly last: DescribedEvent };
  /** The failure rates of reruns that branch off before and after that range. */
  readonly rise: readonly [before: FailureShare, after: FailureShare];
  /** The number of reruns that were made. `realMs` is their wall-clock time. */
  readonly runs: number;
  readonly realMs: number;
  /** The path of the HTML report, if one was written. */
  readonly page?: string;
  readonly next?: string;
}

/** Formats the result of the `why` command for the terminal. */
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
    ...formatHeading(
      `${paint.bold(head)}  ${paint.bold(place)}`,
      `${property}, ${scenarioTitle(found)}, seed ${seedText(seed)}`,
    ),
    ...summaryFacts([...rows, tried, ...links], paint.dim),
  ];
}

function eventLines({ at, node, words }: DescribedEvent): string[] {
  const text = [moment(at), node, words.replace(/^FAULT /, '')].filter((part) => part !== null).join('  ');
  return wrapToLines(3, text, SUMMARY_WIDTH);
}

function formatShare({ runs, failed }: FailureShare): string {
  if (runs === 0) return 'not tried';
  return `violated in ${Math.round((100 * failed) / runs)} % of ${formatCount(runs, 'continuation')}`;
}
