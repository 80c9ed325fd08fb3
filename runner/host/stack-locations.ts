import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { relativePath } from '../../reports/paths.ts';
import type { FilePosition } from './command-error.ts';

/** One frame of an error's stack: a function, and a position in its source file. */
export interface StackLocation {
  /** The function's name, or null if it is anonymous. */
  readonly name: string | null;
  readonly position: FilePosition;
  /** The absolute path of the file. */
  readonly path: string;
}

/** Finds the user's functions that an error has passed through, the innermost first. */
export type StackOf = (error: unknown) => readonly StackLocation[];

/**
 * A {@link StackOf} for stacks that name the source files directly, as in a test. It omits frames in
 * packages.
 */
export const stackInFiles: StackOf = (error) =>
  error instanceof Error ? parseStackLocations((error.stack ?? '').split('\n')) : [];

/** Parses the lines of a stack trace into frames, with paths relative to the current directory. */
export function parseStackLocations(frames: readonly string[]): readonly StackLocation[] {
  return frames.flatMap((frame) => {
    const [, place = '', line, column] = FRAME.exec(frame) ?? [];
    const file = place.startsWith('file:') ? fileURLToPath(place) : place;
    if (/[\\/]node_modules[\\/]/.test(file) || !existsSync(file)) return [];
    const position = { file: relativePath(process.cwd(), file), line: Number(line), column: Number(column) };
    return [{ name: functionOf(frame), position, path: file }];
  });
}

/** The name of the function in a line of a stack trace; null if it has none. */
export function functionOf(frame: string): string | null {
  return /^\s*at (?:new )?(?:\w+\.)*([\w$]+) \(/.exec(frame)?.[1] ?? null;
}

/** Formats a position so that editors can open it, such as `lock.ts:12:5`. */
export function formatLocation({ file, line, column }: FilePosition): string {
  return [file, line, column].filter((part) => part !== undefined).join(':');
}

/** Formats a frame with the name of its function, such as `decide (lock.ts:12:5)`. */
export function formatFrame({ name, position }: StackLocation): string {
  return name === null ? formatLocation(position) : `${name} (${formatLocation(position)})`;
}

/**
 * Matches the location in a line of a stack trace, either in parentheses after the function's name or alone.
 */
const FRAME = /^\s*at (?:(?!\/|file:|[A-Za-z]:[\\/]).*? \()?(.+?)(?:\?[^/\\]*)?:(\d+):(\d+)\)?$/;
