import { formatInjected, formatPhases } from '../checklist/injected.ts';
import type { Injected } from '../checklist/injected.ts';
import { inlineText } from '../text/inline-text.ts';
import type { Ink } from './paint.ts';
import { TERMINAL_WIDTH, wrapAtCommas, wrapHanging, wrapToLines } from './columns.ts';

/** One row of a summary: a label, and the lines beside it. */
type SummaryFact = readonly [name: string, lines: readonly string[]];

/** The width of the label column. */
const LABEL_WIDTH = 9;

/**
 * The maximum width of the text beside a label, so that it fits into a terminal. Commands and paths may be
 * wider.
 */
export const SUMMARY_WIDTH = TERMINAL_WIDTH - 2 - LABEL_WIDTH - 2;

/** Lays out the labelled rows of a summary, omitting rows that have no lines. */
export function summaryFacts(rows: readonly SummaryFact[], paintName: Ink): string[] {
  return rows.flatMap(([name, lines]) =>
    lines.map((line, i) => {
      const title = i === 0 ? name : '';
      return `  ${paintName(title)}${' '.repeat(Math.max(0, LABEL_WIDTH - title.length))}  ${line}`;
    }),
  );
}

/** The network's latency and the faults by kind. If they need more than two lines, only the main kinds are named. */
export function injectedLines(injected: Injected): string[] {
  const all = wrapAtCommas(formatInjected(injected, Infinity), SUMMARY_WIDTH);
  if (all.length <= 2) return all;
  return wrapAtCommas(formatInjected(injected), SUMMARY_WIDTH);
}

/** Formats the lengths of a run's fault phase and recovery phase, for a summary. */
export function timeLines(injected: Injected | null): string[] {
  return listLines(injected === null ? null : formatPhases(injected));
}

/** Wraps a list with commas for a summary. Null gives no lines. */
export function listLines(list: string | null): string[] {
  return list === null ? [] : wrapAtCommas(list, SUMMARY_WIDTH);
}

/** Wraps sentences for a summary. */
export function sentenceLines(texts: readonly string[]): string[] {
  return texts.flatMap((text) => wrapHanging(inlineText(text), SUMMARY_WIDTH));
}

/** Formats the reasons why nothing was tested, for the full report. */
export function untestedLines(reasons: readonly string[]): string[] {
  return reasons.length === 0 ? [] : ['', 'Nothing was tested:', ...reasons.map((reason) => `  ${reason}`)];
}

/** The maximum number of lines that list unexercised properties. */
const MISSED_LINES = 2;

/** Formats a list of unexercised properties after a label, such as `not seen`. */
export function missedLines(label: string, ids: readonly string[]): string[] {
  return ids.length === 0 ? [] : wrapToLines(MISSED_LINES, `${label}: ${ids.join(', ')}`, SUMMARY_WIDTH);
}
