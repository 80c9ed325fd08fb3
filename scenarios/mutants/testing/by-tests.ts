import { readFileSync, readdirSync } from 'node:fs';
import type { CorrectChange } from './correct-changes.ts';

/** A known bug that a unit test finds. */
export interface BugByTest extends CorrectChange {
  /** The path of that test's file. */
  readonly test: string;
}

const FOLDER = new URL('../by-tests/', import.meta.url);

/** The known bugs in details that no promise fixes. */
export const BUGS_BY_TESTS: readonly BugByTest[] = readdirSync(FOLDER).map(
  (name) => JSON.parse(readFileSync(new URL(name, FOLDER), 'utf8')) as BugByTest,
);
