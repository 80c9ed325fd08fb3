import { relative } from 'node:path';
import * as vitest from 'vitest';
import type { RunnerTestCase } from 'vitest';
import { PEERS, checkPeer } from '../cli/peer-packages.ts';
import { shellWord } from '../reports/index.ts';

/** The test that a gate is in. */
export interface TestLocation {
  /** The test's name below those of its suites: `ring > has one holder`. */
  readonly test: string;
  /** Its file, from the directory that the tests were started in. */
  readonly file: string;
  /** Vitest's id of it, which is the same on every machine; absent: the names are enough. */
  readonly id?: string;
}

/** The test that is being run just now. */
export function thisTest(): TestLocation {
  checkPeer(PEERS.gates);
  const { currentTestName, testPath } = vitest.expect.getState();
  if (currentTestName === undefined || testPath === undefined) {
    throw new Error('a gate must be called within a test of vitest');
  }
  return { test: currentTestName, file: relative(process.cwd(), testPath).replaceAll('\\', '/') };
}

/** Milliseconds until the test that is being run fails, whatever it does; null if it may take as long as it likes. */
export function timeLeft(): number | null {
  // Vitest has it since 4.1.
  const runner = vitest.TestRunner as Partial<typeof vitest.TestRunner> | undefined;
  const test = runner?.getCurrentTest?.<RunnerTestCase | undefined>();
  const start = test?.result?.startTime;
  if (test === undefined || start === undefined || !(test.timeout > 0 && test.timeout < Infinity))
    return null;
  return test.timeout - (Date.now() - start);
}

/** The command that runs this test alone, with these variables set. */
export function commandOf({ test, file }: TestLocation, variables: Readonly<Record<string, string>>): string {
  const set = Object.entries(variables).map(([name, value]) => `${name}=${shellWord(value)}`);
  // Vitest looks for a pattern in the names of suites and test, with spaces between them.
  const pattern = test.split(' > ').map(literal).join('.+');
  return [...set, 'npx', 'vitest', 'run', shellWord(file), '-t', shellWord(pattern)].join(' ');
}

/** A text as a regular expression that finds it. */
function literal(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
