import { readDuration } from '../../sim/primitives/clock/duration.ts';
import type { DecodedRun } from './decoded-run.ts';
import { EVENT_KINDS } from './page-data.ts';

/** The conditions that listed events meet, as the reader has entered them. An empty one is always met. */
export interface EventFilter {
  readonly node: string;
  readonly kind: string;
  /** The first and last time, as {@link microsIn} reads them. */
  readonly from: string;
  readonly to: string;
  readonly words: string;
}

/** The filter that lists all events. */
export const NO_FILTER: EventFilter = { node: '', kind: '', from: '', to: '', words: '' };

/** The texts of a run in lower case, with the words that the page prints for an event outside its description. */
interface SearchIndex {
  readonly texts: readonly string[];
  readonly captions: ReadonlyMap<number, string>;
}

const INDEXES = new WeakMap<DecodedRun, SearchIndex>();

/** How well a text matches a word. */
const [ABSENT, PART, WHOLE] = [0, 1, 2];

/** A phrase in quotes, or else a word. Quotes around one word belong to it, as in JSON. */
const TERM = /"([^"\s]+\s[^"]*)"?|(\S+)/g;

const WORD_CHARACTER = /[\p{L}\d]/u;

/** Returns the numbers of the events that meet a filter, ascending. It runs at each key press, on up to millions of events. */
export function filteredEvents(run: DecodedRun, filter: EventFilter): Int32Array {
  const [from, to] = [microsIn(filter.from) ?? 0, microsIn(filter.to) ?? Infinity];
  const { times, eventCount } = run;
  const found = new Int32Array(eventCount);
  let count = 0;
  for (let n = 1; n <= eventCount; n += 1)
    if ((times[n] ?? 0) >= from && (times[n] ?? 0) <= to) found[count++] = n;
  const choices = [
    [filter.node, run.nodes.map(({ name }) => name), run.nodeOf],
    [filter.kind, EVENT_KINDS as readonly string[], run.kinds],
  ] as const;
  let events: Int32Array = found.subarray(0, count);
  for (const [chosen, names, column] of choices)
    if (chosen !== '') events = narrow(events, column, names.includes(chosen) ? names.indexOf(chosen) : NaN);
  for (const [, phrase, word = phrase ?? ''] of filter.words.toLowerCase().matchAll(TERM))
    if (word !== '') events = narrow(events, eventsWith(run, word), 1);
  return events;
}

/** Keeps the events that have a value in a column, in place. */
function narrow(events: Int32Array, column: ArrayLike<number>, value: number): Int32Array {
  let count = 0;
  for (const n of events) if (column[n] === value) events[count++] = n;
  return events.subarray(0, count);
}

/** Reads seconds, a time as the page prints it, such as `1:02.5`, or a duration, such as `1m30s`. Returns null for any other text. */
export function microsIn(text: string): number | null {
  if (!/^(?:\d+:)*(?:\d+\.?\d*|\.\d+)$/.test(text.trim())) return readDuration(text);
  return Math.round(text.split(':').reduce((sum, part) => 60 * sum + Number(part), 0) * 1e6);
}

/**
 * Returns a column with 1 for each event that has a word. A word that the run has as a whole is only found as such, so that
 * `heal` finds no health check. Any other is found as a part.
 */
function eventsWith(run: DecodedRun, word: string): Uint8Array {
  const { texts, captions } = searchIndexOf(run);
  const matchesIn = (all: readonly string[]): Uint8Array => {
    const matches = new Uint8Array(all.length);
    all.forEach((text, at) => void (matches[at] = matchOf(text, word)));
    return matches;
  };
  // Few texts describe many events, so each is compared once.
  const inTexts = matchesIn(texts);
  const inNames = matchesIn(run.nodes.map(({ name }) => name.toLowerCase()));
  const inCaptions = matchesIn([...captions.values()]);
  const least = [inTexts, inNames, inCaptions].some((matches) => matches.includes(WHOLE)) ? WHOLE : PART;
  const column = run.eventsWithTexts(inTexts.map((match) => Number(match >= least)));
  if (inNames.some((match) => match >= least))
    run.nodeOf.forEach((node, n) => void (column[n] ||= Number((inNames[node] ?? ABSENT) >= least)));
  [...captions.keys()].forEach((n, at) => void (column[n] ||= Number((inCaptions[at] ?? ABSENT) >= least)));
  return column;
}

function matchOf(text: string, word: string): number {
  let match = ABSENT;
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
    if (!WORD_CHARACTER.test(text.charAt(at + word.length)) && !WORD_CHARACTER.test(text.charAt(at - 1)))
      return WHOLE;
    match = PART;
  }
  return match;
}

/** Returns the index in which a run's words are searched. The first call builds it, which is slow for a long run. */
export function searchIndexOf(run: DecodedRun): SearchIndex {
  const known = INDEXES.get(run);
  if (known !== undefined) return known;
  const captions = new Map<number, string>();
  const add = (event: number, text: string): void =>
    void captions.set(event, `${captions.get(event) ?? ''} ${text.toLowerCase()}`);
  for (const { event, text } of [...run.story.lines, ...run.story.omitted, ...run.logs.lines])
    add(event, text);
  for (const { event, description } of [...run.marks, ...run.faultSpans]) add(event, description);
  for (const { event, words } of run.run.steps) add(event, words);
  const index = { texts: run.texts.map((text) => text.toLowerCase()), captions };
  INDEXES.set(run, index);
  return index;
}
