import { it } from 'vitest';
import { sampledBugs } from '../bench/first-screen/testing/shrunk-screen.ts';
import { expectQuietPass, expectViolation, keptScenario, projectFolder } from './testing/kept-test.ts';
import { storedFailure } from './testing/stored-scenario.ts';

it.each(await sampledBugs('chaos', 20))(
  'a kept test of %s fails with the bug, and is complete without it',
  async (bug) => {
    const folder = projectFolder();
    const { scenario, seeds } = storedFailure(bug);

    const kept = keptScenario(folder, ['--scenario', scenario, '--seeds', seeds, '--mutant', bug]);

    expectViolation(folder, kept, ['--mutant', bug]);
    await expectQuietPass(folder, kept);
  },
);
