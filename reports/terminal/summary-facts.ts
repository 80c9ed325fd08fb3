import { formatInjected, formatPhases } from '../checklist/injected.ts';
import type { Injected } from '../checklist/injected.ts';
import type { Ink } from './paint.ts';
import { TERMINAL_WIDTH, folded, hanging, wrappedInto } from './columns.ts';

/** A name, and the lines beside it. */
type SummaryFact = readonly [name: string, lines: readonly string[]];

/** Width of the names. */
const NAME = 9;

/** Widest text beside a name, so that it fits into a terminal; commands and paths may be wider. */
export const SUMMARY_WIDTH = TERMINAL_WIDTH - 2 - NAME - 2;

/** The facts of a summary; one without lines is left out. */
export function summaryFacts(rows: readonly SummaryFact[], paintName: Ink): string[] {
  return rows.flatMap(([name, lines]) =>
    lines.map((line, i) => {
      const title = i === 0 ? name : '';
      return `  ${paintName(title)}${' '.repeat(Math.max(0, NAME - title.length))}  ${line}`;
    }),
  );
}

/** The network's latency and the faults by kind. */
export function injectedLines(injected: Injected): string[] {
  return folded(formatInjected(injected), SUMMARY_WIDTH);
}

/** How the virtual time of a run divides into its duration and its recovery. */
export function timeLines(injected: Injected | null): string[] {
  const phases = injected === null ? null : formatPhases(injected);
  return phases === null ? [] : folded(phases, SUMMARY_WIDTH);
}

/** Why nothing was tested. */
export function vacuousLines(reasons: readonly string[]): string[] {
  return reasons.flatMap((reason) => hanging(reason, SUMMARY_WIDTH));
}

/** The same in a report of its own tables. */
export function untestedLines(reasons: readonly string[]): string[] {
  return reasons.length === 0 ? [] : ['', 'Nothing was tested:', ...reasons.map((reason) => `  ${reason}`)];
}

/** Most lines that name what was not exercised. */
const MISSED_LINES = 2;

/** What was not exercised, by name, behind the words that say why it matters. */
export function missedLines(words: string, ids: readonly string[]): string[] {
  return ids.length === 0 ? [] : wrappedInto(MISSED_LINES, `${words}: ${ids.join(', ')}`, SUMMARY_WIDTH);
}
