import { writeSync } from 'node:fs';
import { printable } from '../reports/index.ts';
import type { Seed } from '../reports/index.ts';
import type { TestLocation } from './test-location.ts';

const STDERR = 2;

/** Prints lines at once. A test runner holds back the output of `console` while a test keeps its thread busy. */
export function printNow(...lines: readonly string[]): void {
  const bytes = Buffer.from(lines.map((line) => `${printable(line)}\n`).join(''));
  try {
    writeSync(STDERR, bytes);
  } catch {
    // The pipe is full or closed, which must not replace the gate's result.
    process.stderr.write(bytes);
  }
}

/** Prints a violation before it is shrunk, which can take minutes, so that a cancelled job still shows it. */
export function announceFailure(
  { test }: TestLocation,
  seed: Seed,
  { property, message }: { readonly property: string; readonly message?: string },
  rerun: string | null = null,
): void {
  printNow(
    `${test}: seed ${seed} violates ${property}; shrinking it`,
    ...(message === undefined ? [] : [`  found  ${message.split('\n', 1)[0]}`]),
    ...(rerun === null ? [] : [`  run    ${rerun}`]),
  );
}
