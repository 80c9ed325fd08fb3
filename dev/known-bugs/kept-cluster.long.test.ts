import { expect, it } from 'vitest';
import { sampledBugs } from '../bench/first-screen/testing/shrunk-screen.ts';
import {
  expectQuietPass,
  expectViolation,
  keptScenario,
  problemOfTest,
  projectFolder,
} from './testing/kept-test.ts';

/** The sampled bugs whose first failure is no evidence about a fix, and the options that lead to another failure. */
const UNDECIDED = [
  // Few short runs decide the promise that it breaks, whereas each heartbeat shows its step rule.
  {
    bug: 'no-heartbeat-beside-entries',
    reason: 'too few runs decided catches-up',
    instead: ['--properties', 'heartbeats-reach-every-member'],
  },
  // The shrunk run depends on a timing that all other seeds move.
  {
    bug: 'removal-told-by-leader-alone',
    reason: 'no nearby run failed before it',
    instead: ['--seeds', '2..200'],
  },
];

it.each(await sampledBugs('chaos', 20))(
  'a kept test of %s fails with the bug, and is complete without it',
  async (bug) => {
    const folder = projectFolder();
    const options = UNDECIDED.find((each) => each.bug === bug)?.instead ?? [];

    const kept = keptScenario(folder, ['--mutant', bug, ...options]);

    expectViolation(folder, kept, ['--mutant', bug]);
    await expectQuietPass(folder, kept);
  },
);

it.each(UNDECIDED)(
  'the first kept test of $bug fails with the bug, and leaves its fix undecided because $reason',
  async ({ bug, reason }) => {
    const folder = projectFolder();

    const kept = keptScenario(folder, ['--mutant', bug]);

    expectViolation(folder, kept, ['--mutant', bug]);
    const problem = await problemOfTest(folder, kept);
    expect(problem?.replaceAll(/\s+/g, ' ')).toContain(`undecided the fix, because ${reason}`);
  },
);
