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
}

const SCREEN_LINES = 40;
const LOCATIONS_READ = 5;

const PROMISES = [...HEADLINES, ACCEPTANCE_HEADLINE, PACE_HEADLINE];

/** Compares the first screen of a failure with the lines that its bug changes. */
export function scoreOf(
  { sources }: Pick<Bug, 'sources'>,
  { property, output }: Omit<ShownFailure, 'seed'>,
): Score {
  const screen = output.split('\n').slice(0, SCREEN_LINES).join('\n');
  const locations = [...new Set(screen.match(/\bcore\/[\w/.-]+\.ts:\d+/g))]
    .slice(0, LOCATIONS_READ)
    .map((location) => location.split(':'));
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
  };
}

function positionOf(index: number): number | null {
  return index === -1 ? null : index + 1;
}
