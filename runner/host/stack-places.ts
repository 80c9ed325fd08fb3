import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FilePosition } from './command-error.ts';

/** A function on the way of an error, and the place in it. */
export interface StackPlace {
  /** Null: it has no name. */
  readonly name: string | null;
  readonly position: FilePosition;
  /** The absolute path of the file. */
  readonly path: string;
}

/** Finds the user's functions that an error has passed through, the innermost first. */
export type StackOf = (error: unknown) => readonly StackPlace[];

/** See {@link StackOf}, where stacks name the files themselves, as in a test: without those of packages. */
export const stackInFiles: StackOf = (error) =>
  error instanceof Error ? placesInFiles((error.stack ?? '').split('\n')) : [];

/** The places that lines of a stack trace name, from the current directory. */
export function placesInFiles(frames: readonly string[]): readonly StackPlace[] {
  return frames.flatMap((frame) => {
    const [, place = '', line, column] = FRAME.exec(frame) ?? [];
    const file = place.startsWith('file:') ? fileURLToPath(place) : place;
    if (/[\\/]node_modules[\\/]/.test(file) || !existsSync(file)) return [];
    const position = { file: relative(process.cwd(), file), line: Number(line), column: Number(column) };
    return [{ name: functionOf(frame), position, path: file }];
  });
}

/** The name of the function in a line of a stack trace; null if it has none. */
export function functionOf(frame: string): string | null {
  return /^\s*at (?:new )?(?:\w+\.)*([\w$]+) \(/.exec(frame)?.[1] ?? null;
}

/** A place as editors can follow it: `lock.ts:12:5`. */
export function formatLocation({ file, line, column }: FilePosition): string {
  return [file, line, column].filter((part) => part !== undefined).join(':');
}

/** A line of a stack trace: the place in parentheses behind a function's name, or alone. */
const FRAME = /^\s*at (?:(?!\/|file:|[A-Za-z]:[\\/]).*? \()?(.+?)(?:\?[^/\\]*)?:(\d+):(\d+)\)?$/;
