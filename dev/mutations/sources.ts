import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Source } from './draw-sample.ts';

const NOT_SOURCE = /\.(?:test|generated|d)\.ts$|\/(?:testing|compatibility)\//;

/**
 * Returns the files of a top folder that can be mutated.
 *
 * @throws {Error} if it has none
 */
export function sourcesOf(folder: string): Source[] {
  const sources = trackedFiles(`${folder}/*.ts`, `${folder}/*.tsx`)
    .filter((file) => !NOT_SOURCE.test(file))
    .map((file) => ({ file, content: readFileSync(file, 'utf8') }));
  if (sources.length === 0) throw new Error(`${folder} has no source files`);
  return sources;
}

/** Returns the files in git's index that match its path patterns. */
export function trackedFiles(...patterns: string[]): string[] {
  return execFileSync('git', ['ls-files', ...patterns], { encoding: 'utf8' })
    .split('\n')
    .filter((line) => line !== '');
}
