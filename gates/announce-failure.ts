import { writeSync } from 'node:fs';
import { printable } from '../reports/index.ts';
import type { Seed } from '../reports/index.ts';
import type { TestLocation } from './test-location.ts';
import { knownSecrets, maskText } from '../platform/secrets/secrets.ts';

const STDERR = 2;

/** Prints lines at once. A test runner holds back the output of `console` while a test keeps its thread busy. */
export function printNow(...lines: readonly string[]): void {
  // A test may have loaded an env file since the gate was declared.
  knownSecrets().readEnvironment();
  const bytes = Buffer.from(lines.map((line) => `${printable(maskText(line))}\n`).join(''));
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
