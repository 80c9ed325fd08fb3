import { count, formatCount, duration, formatApproximate } from '../../sim/format/text/number-format.ts';
import type { Bound, BoundName, SearchBounds } from '../../sim/index.ts';
import { chainLines } from '../terminal/chain-lines.ts';
import { formatHeading, wrapped } from '../terminal/columns.ts';
import { replayOf, optionalLine } from '../terminal/failure-summary.ts';
import { violationLines } from '../terminal/first-screen.ts';
import type { Paint } from '../terminal/paint.ts';
import { SUMMARY_WIDTH, summaryFacts } from '../terminal/summary-facts.ts';
import { readsClocks, searchVerdict } from './search-report.ts';
import type { SearchReport } from './search-report.ts';

const ONE_TIMING =
  'the system reads them, but they advanced only when a timer fired, by its max delay: seeds try other timings';

/** The maximum number of names per list in the terminal. `--json` has all of them. */
const MAX_NAMES = 12;

/** Formats the result of a search for the terminal. The first line alone gives the verdict. */
export function searchSummary(report: SearchReport, paint: Paint): string[] {
  const { failure, progress, scenario } = report;
  const violation = failure?.report.result.violation ?? null;
  const searched = summaryFacts(factsOf(report), paint.dim);
  if (failure === null || violation === null)
    return [verdictOf(report, paint), ...searched, ...seedLines(report, paint)];
  const { files, rerun, replay, mutant, properties } = failure.report;
  const sentence = properties.find(({ id }) => id === violation.property)?.sentence;
  const { chain } = failure.context;
  const length = progress.found?.order.length ?? 0;
  const steps = formatCount(length, 'step');
  return [
    ...formatHeading(
      `${paint.bold(paint.red('VIOLATED'))}  ${paint.bold(violation.property)}`,
      `${scenario}, in ${steps}`,
    ),
    ...violationLines({ violation, sentence }, paint),
    ...chainLines(chain, paint, Infinity, chain.length === length),
    '',
    ...searched,
    ...summaryFacts(
      [
        ['steps', [failure.file]],
        ['report', optionalLine(files.report)],
        ['run', optionalLine(rerun)],
        ['html', optionalLine(files.page)],
        ['replay', optionalLine(replay ?? replayOf(files.trace, mutant))],
      ],
      paint.dim,
    ),
  ];
}

function seedLines({ failedSeed }: SearchReport, paint: Paint): string[] {
  if (failedSeed === null) return [];
  const text = `${failedSeed.seed} violates it, either beyond the bounds or through something the search cannot see, such as in-place mutation or a module-level variable`;
  return summaryFacts(
    [
      [
        'seed',
        [
          ...wrapped(text, SUMMARY_WIDTH).map((line) => paint.yellow(line)),
          ...optionalLine(failedSeed.rerun),
        ],
      ],
    ],
    paint.dim,
  );
}

function verdictOf(report: SearchReport, paint: Paint): string {
  const { ending, progress, scenario, failedSeed } = report;
  const { states, depth, walks, neverExercised } = progress;
  if (failedSeed !== null)
    return `${paint.bold(paint.red('VIOLATED'))}  ${paint.bold(failedSeed.property)}  ${scenario}, found by a seed, not by the search`;
  const ink =
    neverExercised.length > 0 || neverReachedOf(report).length > 0 || !searchVerdict(report).isComplete
      ? paint.yellow
      : paint.green;
  const title = (text: string): string => paint.bold(ink(text));
  const isVacuous = searchVerdict(report).outcome === 'vacuous';
  if (ending === 'complete') {
    const bounds = reachedBoundsOf(report);
    const scope = bounds === '' ? ', and no bound reached' : ` with ${bounds}`;
    return `${title(isVacuous ? 'VACUOUS' : report.unchecked.length > 0 ? 'INCOMPLETE' : 'COMPLETE')}  ${scenario}: ${formatCount(states, 'state')}, nothing found${scope}`;
  }
  const reach = states <= 1 && walks > 0 ? `in ${formatCount(walks, 'walk')}` : `up to depth ${depth}`;
  return `${title(isVacuous ? 'VACUOUS' : 'INCOMPLETE')}  ${scenario}: nothing found ${reach}`;
}

function factsOf(report: SearchReport): (readonly [string, string[]])[] {
  const { progress, checked, unchecked, realMs, threads } = report;
  const { states, transitions, depth, walks, alike, neverExercised, isComplete } = progress;
  const breadth = [
    formatCount(states, 'state'),
    formatCount(transitions, 'transition'),
    ...(isComplete ? [`depth ${depth}`] : []),
  ];
  const searched = [
    ...(transitions === 0 && !isComplete ? [] : breadth),
    ...(walks === 0 ? [] : [formatCount(walks, 'random walk')]),
  ];
  const speed =
    realMs >= 1000 && transitions > 0 ? `, ${formatApproximate((1000 * states) / realMs)} states/s` : '';
  const facts = [
    ['path', describePath(report)],
    ['stopped', describeStop(report)],
    [
      'bounds',
      formatBounds(report.bounds) + (report.isNarrowed ? "; only states within the system's limits" : ''),
    ],
    ['limit hit', isComplete || report.failure !== null ? '' : reachedBoundsOf(report)],
    ...neverReachedOf(report).map((text, at) => [at === 0 ? 'unreached' : '', text] as const),
    ['clocks', readsClocks(report) && report.failure === null ? ONE_TIMING : ''],
    ['searched', searched.join(', ')],
    ['symmetry', alike.map((nodes) => nodes.join(', ')).join('; ')],
    [
      'checked',
      report.failure === null
        ? `${formatCount(checked.length, 'invariant')}, and that no process throws`
        : '',
    ],
    [
      'vacuous',
      neverExercised.length === 0 || report.failure !== null
        ? ''
        : `nothing to check in any state: ${neverExercised.join(', ')}`,
    ],
    ['skipped', unchecked.length === 0 ? '' : `only seeds check ${unchecked.join(', ')}`],
    [
      'time',
      `${duration(realMs)} on ${formatCount(threads, 'thread')}${report.lacksMemoryForThreads ? ' (more need more --memory)' : ''}${speed}`,
    ],
  ] as const;
  return facts.map(([name, text]) => [name, text === '' ? [] : wrapped(text, SUMMARY_WIDTH)]);
}

/** Describes the bounds that excluded a step, or returns an empty string if none did. */
function reachedBoundsOf({ bounds, reached }: SearchReport): string {
  const { requests, crashes, timers, duplicates } = bounds;
  const limit = (name: BoundName, bound: Bound, one: string, many = `${one}s`): string[] =>
    reached.bounds.includes(name) && bound !== 'any' ? [formatCount(bound, one, many)] : [];
  const limits = [
    ...limit('requests', requests, 'request'),
    ...limit('crashes', crashes, 'crash', 'crashes'),
    ...(typeof timers === 'object'
      ? reached.bounds.flatMap((name) => {
          const timer = /^timers\.(.*)$/s.exec(name)?.[1];
          if (timer === undefined) return [];
          return limit(name, Object.hasOwn(timers, timer) ? (timers[timer] ?? 0) : 0, `${timer} timer`);
        })
      : limit('timers', timers, 'timer')),
    ...limit('duplicates', duplicates, 'duplicate'),
  ];
  return [
    ...(limits.length === 0 ? [] : [`at most ${limits.join(', ')}`]),
    ...(reached.bounds.includes('within') ? ['only the states that explore.within allows'] : []),
  ].join(' and ');
}

/**
 * Formats one line each for the states, messages and timers that the search never reached, omitting empty
 * lists.
 */
function neverReachedOf({ neverReached }: SearchReport): string[] {
  if (neverReached === null) return [];
  const line = (title: string, names: readonly string[]): string[] => {
    const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
    return names.length === 0 ? [] : [`${title}: ${names.slice(0, MAX_NAMES).join(', ')}${more}`];
  };
  return [
    ...line('states that only seeds reach', neverReached.labels),
    ...line('messages that only seeds send', neverReached.messages),
    ...line('timers that never fired', neverReached.timers),
  ];
}

function describePath({ progress: { found, depth, transitions } }: SearchReport): string {
  if (found === null) return '';
  if (found.isShortest) return 'the shortest within the bounds';
  const shorter = transitions === 0 ? '' : `; there is none of ${formatCount(depth, 'step')} or fewer`;
  return `from a random walk, minimized${shorter}`;
}

function describeStop({ ending, progress, memoryBytes }: SearchReport): string {
  const limit = `${count(Math.round(memoryBytes / 2 ** 20))} MB`;
  const reasons = [
    ...(progress.isFull
      ? [`the memory limit of ${limit} was reached; only random walks continued (--memory)`]
      : []),
    ...(ending === 'time' ? ['the time limit was reached (--for); smaller bounds finish sooner'] : []),
    ...(ending === 'interrupted' ? ['it was interrupted'] : []),
  ];
  return reasons.join('; ');
}

function formatBounds({ requests, crashes, timers, duplicates }: Required<SearchBounds>): string {
  const formatBound = (bound: Bound, one: string, many = `${one}s`): string =>
    bound === 'any' ? `any ${many}` : bound === 0 ? `no ${many}` : formatCount(bound, one, many);
  const ofTimers =
    typeof timers === 'object'
      ? Object.entries(timers).map(([name, bound]) => formatBound(bound, `${name} timer`))
      : [formatBound(timers, 'timer')];
  return [
    formatBound(requests, 'request'),
    formatBound(crashes, 'crash', 'crashes'),
    ...ofTimers,
    formatBound(duplicates, 'duplicate'),
  ].join(', ');
}
