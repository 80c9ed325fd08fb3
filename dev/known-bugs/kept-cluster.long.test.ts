import { it } from 'vitest';
import { sampledBugs } from '../bench/first-screen/testing/shrunk-screen.ts';
import { expectVerdict, keptScenario, projectFolder } from './testing/kept-test.ts';

it.each(sampledBugs('chaos', 20))(
  'the kept test of %s fails with the bug, and is complete without it',
  { timeout: 600_000 },
  (bug) => {
    const folder = projectFolder();

    const kept = keptScenario(folder, ['--mutant', bug]);

    expectVerdict('violated', folder, kept, ['--mutant', bug]);
    expectVerdict('passed', folder, kept, ['--require-complete']);
  },
);
