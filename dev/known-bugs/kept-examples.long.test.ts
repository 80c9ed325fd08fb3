import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'vitest';
import { expectQuietPass, expectViolation, keptScenario, projectFolder } from './testing/kept-test.ts';

/** The examples with a bug, except for those that need Go, and the expression that gives each without it. */
const CORRECTED = {
  'checkout/system.ts': "checkout('none')",
  'counter/system.ts': 'counter({ inTurn: true })',
  'failover/system.ts': 'replicatedShop({ synchronous: true })',
  'job-queue/system.ts': 'jobQueue({ syncsFirst: true })',
  'letters/system.ts': "office('always')",
  'lock.ts': 'lockSystem({ saves: true })',
  'lock-service/system.ts': 'lockService({ rechecks: true })',
  'primary-backup.ts': 'primaryBackup({ savesFirst: true })',
  'shop/system.ts': "shop('yes')",
  'two-phase-commit.ts': 'twoPhaseCommit({ impatient: false })',
};

// The bug of `rename-column` is the order of its deployment, which a kept scenario stores as its plan.
it.each(Object.entries(CORRECTED))(
  'the kept test of %s fails with the bug, and is complete without it',
  { timeout: 600_000 },
  async (file, corrected) => {
    const folder = projectFolder();
    const useSystem = (expression: string): void =>
      writeFileSync(
        join(folder, 'system.ts'),
        `import * as example from '../../examples/${file}';\nexport default example.${expression};\n`,
      );
    useSystem('default');

    const kept = keptScenario(folder, ['--system', './system.ts']);

    expectViolation(folder, kept);
    useSystem(corrected);
    await expectQuietPass(folder, kept);
  },
);
