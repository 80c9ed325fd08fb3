import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  JOBS_PROGRAM,
  NEVER_FIRES,
  cancellableJobs,
  trialRun,
} from '../../calls/trials/testing/cancellable-jobs.ts';
import { clientFolder, installClients } from '../shared/testing/install-clients.ts';
import { mongodb } from './mongodb.ts';

it.each([true, false])('a trial cancels a job in MongoDB that a timer has read (bug: %s)', async (hasBug) => {
  installClients('mongodb', JOBS_PROGRAM);
  const file = join(clientFolder('mongodb'), 'cancellable-jobs.mjs');
  const { violation } = await trialRun(cancellableJobs('mongodb', { db: mongodb(), hasBug, file }));
  expect(violation?.property).toBe(hasBug ? NEVER_FIRES : undefined);
});
