import { formatCount } from '../../sim/format/text/number-format.ts';
import type { TraceEvent } from '../../sim/index.ts';
import { Storyteller } from '../run/run-story.ts';
import { storyLabels } from '../text/story-texts.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { columns } from './columns.ts';
import type { Cell } from './columns.ts';
import type { Paint } from './paint.ts';
import type { EventWindow } from './window-lines.ts';

const LAYOUT = [
  { title: '', align: 'right' },
  { title: '', align: 'left' },
  { title: '', align: 'left', maxWidth: 54 },
] as const;

/** Formats the story of a part of a run, for `show --story`. */
export function storyLines(
  events: Iterable<TraceEvent>,
  { from, to, nodes }: EventWindow,
  vocabulary: Vocabulary,
  paint: Paint,
): string[] {
  const storyteller = new Storyteller(vocabulary);
  for (const event of events) storyteller.add(event);
  const concerns = (named: readonly string[]): boolean =>
    nodes.length === 0 || named.length === 0 || named.some((node) => nodes.includes(node));
  const { lines, omitted } = storyteller.story(
    (line) => line.at >= from && line.at <= to && concerns(line.nodes),
  );
  const rows = lines.map((line): Cell[] => {
    const { time, who } = storyLabels(line);
    return [
      { text: time, paint: paint.dim },
      line.isFault ? { text: who, paint: paint.yellow } : who,
      line.text,
    ];
  });
  return [
    ...columns(LAYOUT, rows, paint.bold),
    ...(omitted.length === 0
      ? []
      : [
          '',
          `  ${formatCount(omitted.length, 'detail')} omitted: choose a shorter part with --from and --to.`,
        ]),
  ];
}
