import { join } from 'node:path';
import { ACCEPTANCE_HEADLINE, HEADLINES, PACE_HEADLINE } from '../../scenarios/properties/headlines.ts';
import { ROOT } from '../bundle/bundle.mjs';
import type { Bug } from './bugs.ts';
import { changedLines, functionsAround } from './changed-functions.ts';
import type { ShownFailure } from './first-screen.ts';

/** How well the first screen of a failure leads to the bug. */
export interface Score {
  /** The positions, from 1, of the first location in a changed file and in a changed function. Null if none of the first five is. */
  readonly file: number | null;
  readonly function: number | null;
  /** Whether the violated property has the one and only cross. */
  readonly hasRightCross: boolean;
  /** The kinds of clue on the screen. */
  readonly clues: readonly ClueScore[];
}

/** Whether the source locations of one kind of clue include a changed file, and a changed function. */
export interface ClueScore {
  readonly kind: string;
  readonly lines: number;
  readonly file: boolean;
  readonly function: boolean;
}

/** The start of the title of each kind of clue that has source locations. */
const CLUE_TITLES = {
  'code of the steps': 'Code that ran in these steps',
  'ends of a request': 'Where the ',
  'rare code': 'Code that ran during the wait',
};

const SCREEN_LINES = 40;
const LOCATIONS_READ = 5;

const PROMISES = [...HEADLINES, ACCEPTANCE_HEADLINE, PACE_HEADLINE];

/** Compares the first screen of a failure with the lines that its bug changes. */
export function scoreOf(
  { sources }: Pick<Bug, 'sources'>,
  { property, output }: Omit<ShownFailure, 'seed'>,
): Score {
  const screen = output.split('\n').slice(0, SCREEN_LINES).join('\n');
  const locations = locationsIn(screen).slice(0, LOCATIONS_READ);
  const isInChangedFunction = ([file = '', line]: readonly string[]): boolean => {
    const source = sources.get(file);
    if (source === undefined) return false;
    return functionsAround(file, source, changedLines(join(ROOT, file), source)).some(
      ({ first, last }) => first <= Number(line) && Number(line) <= last,
    );
  };
  const crossed = Array.from(output.matchAll(/✗ (.+?)(?: {2}|$)/gm), ([, title]) => title);
  const title = PROMISES.find((promise) => promise.property === property)?.title ?? property;
  return {
    file: positionOf(locations.findIndex(([file = '']) => sources.has(file))),
    function: positionOf(locations.findIndex(isInChangedFunction)),
    hasRightCross: crossed.length === 1 && crossed[0] === title,
    clues: Object.entries(CLUE_TITLES).flatMap(([kind, start]) =>
      screen
        .split('\n\n')
        .filter((block) => block.trimStart().startsWith(start))
        .map((block) => ({
          kind,
          lines: block.split('\n').length + 1,
          file: locationsIn(block).some(([file = '']) => sources.has(file)),
          function: locationsIn(block).some(isInChangedFunction),
        })),
    ),
  };
}

/** Returns the distinct locations in `core/` that a text names, each as its file and its line. */
function locationsIn(text: string): readonly (readonly string[])[] {
  return [...new Set(text.match(/\bcore\/[\w/.-]+\.ts:\d+/g))].map((location) => location.split(':'));
}

function positionOf(index: number): number | null {
  return index === -1 ? null : index + 1;
}
