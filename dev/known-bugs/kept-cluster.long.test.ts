import { expect, it } from 'vitest';
import { sampledBugs } from '../bench/first-screen/testing/shrunk-screen.ts';
import {
  expectQuietPass,
  expectViolation,
  keptScenario,
  problemOfTest,
  projectFolder,
} from './testing/kept-test.ts';

/** The sampled bugs whose first failure is no evidence about a fix, and the seeds that follow that failure. */
const UNDECIDED = [
  // The original run loses a sixth of its messages, and serves no request with or without the bug.
  { bug: 'silent-seeds-forgotten', reason: 'the original requests are not served', later: '6..200' },
  // The shrunk run needs a read within a few milliseconds of an election, which other seeds move.
  { bug: 'readindex-before-own-commit', reason: 'no nearby run failed before it', later: '3..200' },
];

it.each(await sampledBugs('chaos', 20))(
  'a kept test of %s fails with the bug, and is complete without it',
  async (bug) => {
    const folder = projectFolder();
    const seeds = UNDECIDED.filter((each) => each.bug === bug).flatMap(({ later }) => ['--seeds', later]);

    const kept = keptScenario(folder, ['--mutant', bug, ...seeds]);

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
