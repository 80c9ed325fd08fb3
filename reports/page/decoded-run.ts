import { ByteReader } from './encoding/byte-reader.ts';
import { textNumber } from './encoding/text-codes.ts';
import { COLUMNS, EVENT_KINDS, channelKey } from './page-data.ts';
import type { Column, EventKind, PageHead } from './page-data.ts';
import { readHistory } from './decoded-state.ts';
import type { ValueHistory } from './decoded-state.ts';

/** An event as the HTML report shows it. */
export interface PageEvent {
  readonly n: number;
  readonly at: number;
  readonly kind: EventKind;
  /** The index of the event's node, or −1 if it has none. `from` is the sender's index in the same way. */
  readonly node: number;
  readonly from: number;
  /** The number of the event that directly caused this one, or 0 if there is none. */
  readonly cause: number;
  readonly text: string;
  /** The descriptions of the event's effects. */
  readonly effects: readonly string[];
  /** The indexes of the nodes to which the event sent a message that was lost. */
  readonly lost: readonly number[];
}

/**
 * A run as decoded from an HTML report, in columns. Events are numbered from 1, so index 0 of each column is
 * unused.
 */
export interface DecodedRun extends PageHead {
  /** Returns the history that has the fields of an event's message, at that event. Null if it receives none. */
  fieldsOf(n: number): ValueHistory | null;
  readonly times: Float64Array;
  readonly kinds: Uint8Array;
  readonly nodeOf: Int16Array;
  readonly fromOf: Int16Array;
  readonly causes: Int32Array;
  /** The state history of each node, by node index. */
  readonly states: readonly ValueHistory[];
  /** Returns a column with 1 for each event that has one of some texts. `marked` is parallel to `texts`, and has 1 for those. */
  eventsWithTexts(marked: Uint8Array): Uint8Array;
  /** Returns the indexes of the nodes to which an event sent a message that was lost. */
  lostOf(n: number): readonly number[];
  event(n: number): PageEvent;
}

/** The number of events that the simulator handled. The entry for a missed deadline is not one of them. */
export function simulatedEvents(run: DecodedRun): number {
  return run.event(run.eventCount).kind === 'deadline' ? run.eventCount - 1 : run.eventCount;
}

type Columns = Readonly<Record<Column, ByteReader>>;

/** Reads what `dataBlock` in `page-file.ts` has written, after it was decompressed. */
export function decodeRun(bytes: Uint8Array): DecodedRun {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const count = view.getUint32(0, true);
  let at = 4 * (count + 1);
  const parts = Array.from({ length: count }, (_, i) => {
    const length = view.getUint32(4 * (i + 1), true);
    at += length;
    return bytes.subarray(at - length, at);
  });
  const [first = new Uint8Array(), ...columns] = parts;
  const head = JSON.parse(new TextDecoder().decode(first)) as PageHead;
  const readers = COLUMNS.map((_, i) => new ByteReader(columns[i] ?? new Uint8Array()));
  return decodeColumns(head, Object.fromEntries(COLUMNS.map((name, i) => [name, readers[i]])) as Columns);
}

function decodeColumns(head: PageHead, columns: Columns): DecodedRun {
  const { eventCount, texts, values, nodes } = head;
  const next = (name: Column): number => columns[name].number();
  const times = new Float64Array(eventCount + 1);
  const kinds = new Uint8Array(eventCount + 1);
  const nodeOf = new Int16Array(eventCount + 1).fill(-1, 0, 1);
  const fromOf = new Int16Array(eventCount + 1);
  const causes = new Int32Array(eventCount + 1);
  /** The description of each event, followed by those of its effects. `firstText` has each event's offset. */
  const described: number[] = [];
  const firstText = new Int32Array(eventCount + 2);
  const messageOf = new Int32Array(eventCount + 1).fill(-1);
  const channelOf = (n: number): string =>
    channelKey((messageOf[n] ?? -1) + 1, fromOf[n] ?? -1, nodeOf[n] ?? -1);
  /** The events of each channel. */
  const channels = new Map<string, number[]>();
  const lost: number[][] = [[]];
  let known = 0;
  const nextText = (name: Column): number => {
    const number = textNumber(next(name), known);
    if (number === known) known += 1;
    return number;
  };
  for (let n = 1; n <= eventCount; n += 1) {
    kinds[n] = next('kind');
    times[n] = (times[n - 1] ?? 0) + next('time');
    const distance = next('cause');
    causes[n] = distance === 0 ? 0 : n - distance;
    const near = nodeOf[causes[n] ?? 0] ?? -1;
    const [node, from] = [next('node'), next('from')];
    nodeOf[n] = node === 0 ? near : node - 2;
    fromOf[n] = from === 0 ? near : from - 2;
    described.push(nextText('text'));
    for (let left = next('effects'); left > 0; left -= 1) described.push(nextText('effects'));
    firstText[n + 1] = described.length;
    lost.push(Array.from({ length: next('lost') }, () => next('lost') - 1));
    messageOf[n] = next('message') - 1;
    if (messageOf[n] === -1) continue;
    const channel = channelOf(n);
    if (channels.get(channel)?.push(n) === undefined) channels.set(channel, [n]);
  }
  const text = (number: number | undefined): string => texts[number ?? -1] ?? '';
  const nextHistory = (events: readonly number[] = []): ValueHistory =>
    readHistory(columns, values, events, times);
  const states = nodes.map(() => {
    let event = 0;
    return nextHistory(Array.from({ length: next('recorded') }, () => (event += next('recorded'))));
  });
  const histories = new Map([...channels.keys()].sort().map((key) => [key, nextHistory(channels.get(key))]));
  return {
    ...head,
    times,
    kinds,
    nodeOf,
    fromOf,
    causes,
    states,
    fieldsOf: (n) => histories.get(channelOf(n)) ?? null,
    eventsWithTexts(marked) {
      const column = new Uint8Array(eventCount + 1);
      for (let n = 1; n <= eventCount; n += 1)
        for (let at = firstText[n] ?? 0; at < (firstText[n + 1] ?? 0); at += 1)
          if (marked[described[at] ?? 0] === 1) column[n] = 1;
      return column;
    },
    lostOf: (n) => lost[n] ?? [],
    event: (n) => ({
      n,
      at: times[n] ?? 0,
      kind: EVENT_KINDS[kinds[n] ?? 0] ?? 'start',
      node: nodeOf[n] ?? -1,
      from: fromOf[n] ?? -1,
      cause: causes[n] ?? 0,
      text: text(described[firstText[n] ?? -1]),
      effects: described.slice((firstText[n] ?? 0) + 1, firstText[n + 1] ?? 0).map(text),
      lost: lost[n] ?? [],
    }),
  };
}

/** Returns the number of the first event at or after a time. It exceeds `eventCount` if there is none. */
export function eventFrom(run: DecodedRun, at: number): number {
  return eventAt(run, at - 1) + 1;
}

/** Returns the number of the last event at or before a time, or 0 if there is none. */
export function eventAt({ times, eventCount }: DecodedRun, at: number): number {
  let [low, high] = [0, eventCount];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((times[middle] ?? 0) <= at) low = middle;
    else high = middle - 1;
  }
  return low;
}
