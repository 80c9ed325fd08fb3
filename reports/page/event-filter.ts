import type { DecodedRun } from './decoded-run.ts';
import { EVENT_KINDS } from './page-data.ts';

/** The conditions that listed events meet, as the reader has entered them. An empty one is always met. */
export interface EventFilter {
  readonly node: string;
  readonly kind: string;
  readonly message: string;
  /** The first and last time, in seconds. */
  readonly from: string;
  readonly to: string;
  readonly words: string;
}

/** The filter that lists all events. */
export const NO_FILTER: EventFilter = { node: '', kind: '', message: '', from: '', to: '', words: '' };

/** The texts of a run in lower case, with the words that the page prints for an event outside its description. */
interface SearchIndex {
  readonly texts: readonly string[];
  readonly captions: ReadonlyMap<number, string>;
}

const INDEXES = new WeakMap<DecodedRun, SearchIndex>();

/** Returns the numbers of the events that meet a filter, ascending. */
export function filteredEvents(run: DecodedRun, filter: EventFilter): Int32Array {
  const isAllowed = (
    names: readonly string[],
    chosen: string,
    column: ArrayLike<number>,
  ): ((n: number) => boolean) => {
    const index = names.indexOf(chosen);
    return (n) => chosen === '' || (index >= 0 && column[n] === index);
  };
  const [from, to] = [microsOf(filter.from, 0), microsOf(filter.to, Infinity)];
  const conditions = [
    isAllowed(
      run.nodes.map(({ name }) => name),
      filter.node,
      run.nodeOf,
    ),
    isAllowed(EVENT_KINDS, filter.kind, run.kinds),
    isAllowed(run.messageKinds, filter.message, run.messageOf),
    (n: number) => (run.times[n] ?? 0) >= from && (run.times[n] ?? 0) <= to,
    ...filter.words
      .toLowerCase()
      .split(/\s+/)
      .filter(Boolean)
      .map((word) => hasWord(run, word)),
  ];
  const found = new Int32Array(run.eventCount);
  let count = 0;
  for (let n = 1; n <= run.eventCount; n += 1) if (conditions.every((isMet) => isMet(n))) found[count++] = n;
  return found.subarray(0, count);
}

/** Reads seconds, or minutes and seconds as the page prints them, such as `1:02.5`. */
function microsOf(text: string, otherwise: number): number {
  const seconds = text.split(':').reduce((sum, part) => 60 * sum + Number.parseFloat(part), 0);
  return text.trim() === '' ? otherwise : Math.round(seconds * 1e6);
}

/** A word that the run has as a whole is only found as such, so that `heal` finds no health check. Any other is found as a part. */
function hasWord(run: DecodedRun, word: string): (n: number) => boolean {
  const { texts, captions } = INDEXES.get(run) ?? indexOf(run);
  const names = run.nodes.map(({ name }) => name.toLowerCase());
  const whole = new RegExp(
    `(?<![\\p{L}\\d])${word.replace(/[$()*+./?[\\\]^{|}]/g, '\\$&')}(?![\\p{L}\\d])`,
    'u',
  );
  const isWhole = (text: string): boolean => text.includes(word) && whole.test(text);
  const matches = [names, texts, [...captions.values()]].some((all) => all.some(isWhole))
    ? isWhole
    : (text: string): boolean => text.includes(word);
  // Few texts describe many events, so each is compared once.
  const [inName, inText] = [names.map(matches), texts.map(matches)];
  const captioned = new Set([...captions].flatMap(([event, text]) => (matches(text) ? [event] : [])));
  return (n) => inName[run.nodeOf[n] ?? -1] === true || run.hasText(n, inText) || captioned.has(n);
}

function indexOf(run: DecodedRun): SearchIndex {
  const captions = new Map<number, string>();
  const add = (event: number, text: string): void =>
    void captions.set(event, `${captions.get(event) ?? ''} ${text.toLowerCase()}`);
  for (const { event, text } of [...run.story.lines, ...run.logs.lines]) add(event, text);
  for (const { event, description } of [...run.marks, ...run.faultSpans]) add(event, description);
  for (const { event, words } of run.run.steps) add(event, words);
  const index = { texts: run.texts.map((text) => text.toLowerCase()), captions };
  INDEXES.set(run, index);
  return index;
}
