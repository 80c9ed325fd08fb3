import { it } from 'vitest';
import { sampledBugs } from '../bench/first-screen/testing/shrunk-screen.ts';
import { expectQuietPass, expectViolation, keptScenario, projectFolder } from './testing/kept-test.ts';

it.each(sampledBugs('chaos', 20))(
  'the kept test of %s fails with the bug, and is complete without it',
  { timeout: 600_000 },
  async (bug) => {
    const folder = projectFolder();

    const kept = keptScenario(folder, ['--mutant', bug]);

    expectViolation(folder, kept, ['--mutant', bug]);
    await expectQuietPass(folder, kept);
  },
);
