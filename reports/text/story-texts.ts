import { formatCount, moment } from '../../sim/format/text/number-format.ts';
import type { StoryLine } from '../run/run-story.ts';

/** The max number of nodes that a line names. */
const MAX_NAMED = 2;

/** Returns the time of a line, to the millisecond, and who acts in it. */
export function storyLabels({ at, isFault, nodes }: StoryLine): {
  readonly time: string;
  readonly who: string;
} {
  const names = nodes.length > MAX_NAMED ? formatCount(nodes.length, 'node') : nodes.toSorted().join(', ');
  return { time: moment(at).slice(0, -3), who: isFault ? 'fault' : names };
}
