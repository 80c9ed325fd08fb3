import type { Micros, TraceEvent } from '../../sim/index.ts';
import { moment } from '../../sim/format/text/number-format.ts';
import { describeEvent } from '../failure/described-event.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { columns } from './columns.ts';
import type { Cell } from './columns.ts';
import type { Paint } from './paint.ts';

/** The maximum width of an event's description, so that most lines fit into a terminal. */
const DESCRIPTION_WIDTH = 56;

/** A time range of a run, and the nodes to show within it. */
export interface EventWindow {
  readonly from: Micros;
  readonly to: Micros;
  /** The nodes whose events are shown. Empty means all nodes. */
  readonly nodes: readonly string[];
}

/** Formats the events in a time range of a run as a table, for `show --text`. */
export function windowLines(
  events: Iterable<TraceEvent>,
  { from, to, nodes }: EventWindow,
  vocabulary: Vocabulary,
  paint: Paint,
): string[] {
  const rows: Cell[][] = [];
  for (const event of events) {
    if (event.t > to) break;
    if (event.t < from) continue;
    const { at, node, concerns, words } = describeEvent(event, vocabulary);
    if (nodes.length > 0 && !concerns.some((each) => nodes.includes(each))) continue;
    const name = node ?? { text: 'fault', paint: paint.yellow };
    rows.push([{ text: moment(at), paint: paint.dim }, name, words.replace(/^FAULT /, '')]);
  }
  if (rows.length === 0) return [];
  const layout = [
    { title: '', align: 'right' },
    { title: '', align: 'left' },
    { title: '', align: 'left', maxWidth: DESCRIPTION_WIDTH },
  ] as const;
  return columns(layout, rows, paint.bold);
}
