import { gate } from 'lockstep/vitest';
import { describe } from 'vitest';
import { checkout } from './checkout/system.ts';
import { counter } from './counter/system.ts';
import election from './election/election.ts';
import { replicatedShop } from './failover/system.ts';
import { jobQueue } from './job-queue/system.ts';
import { office } from './letters/system.ts';
import { lockService } from './lock-service/system.ts';
import { lockSystem } from './lock.ts';
import { primaryBackup } from './primary-backup.ts';
import { RIGHT_ORDER, renaming } from './rename-column/system.ts';
import { shop } from './shop/system.ts';
import { twoPhaseCommit } from './two-phase-commit.ts';
import viewstamped from './viewstamped/viewstamped.ts';

const CORRECTED = {
  checkout: checkout('none'),
  counter: counter({ inTurn: true }),
  election,
  failover: replicatedShop({ synchronous: true }),
  'job-queue': jobQueue({ syncsFirst: true }),
  letters: office('always'),
  lock: lockSystem({ saves: true }),
  'lock-service': lockService({ rechecks: true }),
  'primary-backup': primaryBackup({ savesFirst: true }),
  'rename-column': renaming(RIGHT_ORDER),
  shop: shop('yes'),
  'two-phase-commit': twoPhaseCommit({ impatient: false }),
  viewstamped,
};

describe('a corrected example passes with every check decided', () => {
  for (const [name, system] of Object.entries(CORRECTED))
    gate(name, system, { runs: 20, requireComplete: true });
});
