import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { describe, it } from 'vitest';
import { foundBugs } from '../../found/testing/bugs.ts';
import { installBug } from '../../found/testing/install-bug.ts';
import { expectWholeScreen } from './testing/shrunk-screen.ts';

/** The examples that have a bug, except for those that need Go. */
const EXAMPLES = [
  ...['account', 'lock', 'primary-backup', 'two-phase-commit'].map((name) => `examples/${name}.ts`),
  ...readdirSync('examples')
    .map((name) => `examples/${name}/system.ts`)
    .filter((system) => existsSync(system) && !readFileSync(system, 'utf8').includes('goProgram(')),
];

describe('the first screen has the whole scenario, in at most 40 lines', { timeout: 600_000 }, () => {
  it.each(EXAMPLES)('%s', (system) => {
    expectWholeScreen(['--system', system, '--seeds', '1..200']);
  });

  it.each(foundBugs())('$folder', (bug) => {
    const options = ['--system', './system.ts', '--seeds', bug.seeds];
    expectWholeScreen(options, installBug(bug, 'build/first-screen'));
  });
});
