import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  defineSystem,
  httpClient,
  inTheEnd,
  mariadb,
  postgres,
  program,
  redis,
} from '../../../../exports/index.ts';
import type { DefinedSystem } from '../../../../exports/index.ts';
import { clientFolder, installClients } from '../../databases/shared/testing/install-clients.ts';
import { JOBS_PROGRAM, NEVER_FIRES, cancellableJobs, trialRun } from './testing/cancellable-jobs.ts';

/** The seeds that have each trial once. */
const SEEDS = [1, 3, 7, 9];

function scheduler(BUG = ''): DefinedSystem {
  const instance = (NAME: string) => program('./testing/scheduler.mjs', { env: { NAME, BUG } });
  return defineSystem({
    nodes: {
      db: postgres({
        schema: './testing/scheduler.sql',
        state: 'select id from jobs where id < (select max(id) from feed) and id not in (table feed)',
        invariants: {
          'a job fires once': 'select job from runs group by job having count(*) > 1',
          'a run is received once': 'select job from receipts group by job having count(*) > 1',
        },
      }),
      a: instance('a'),
      b: instance('b'),
      receiver: instance('receiver'),
      ann: httpClient(),
    },
    requests: { ann: [{ url: 'http://a/jobs', method: 'POST' }] },
    properties: [inTheEnd<unknown[]>('the feed skips no job', (world) => world.state('db')?.length === 0)],
  });
}

async function firstViolation(system: DefinedSystem): Promise<string | undefined> {
  for (const seed of SEEDS) {
    const { violation } = await trialRun(system, seed);
    if (violation !== null) return violation.property;
  }
  return undefined;
}

it.each([
  ['fence without lock', 'a-job-fires-once'],
  ['key has the attempt', 'a-run-is-received-once'],
  ['cursor skips a commit', 'the-feed-skips-no-job'],
  [undefined, undefined],
])('the trials of a scheduler with the bug "%s" violate %s', async (bug, property) => {
  expect(await firstViolation(scheduler(bug))).toBe(property);
});

it.each([true, false])('a trial cancels a job in Redis that a timer has read (bug: %s)', async (hasBug) => {
  const { violation } = await trialRun(cancellableJobs('redis', { db: redis(), hasBug }));
  expect(violation?.property).toBe(hasBug ? NEVER_FIRES : undefined);
});

it.each([true, false])('a trial cancels a job in MariaDB that a timer has read (bug: %s)', async (hasBug) => {
  installClients('mysql2', JOBS_PROGRAM);
  const file = join(clientFolder('mysql2'), 'cancellable-jobs.mjs');
  const { violation } = await trialRun(
    cancellableJobs('mariadb', { db: mariadb({ database: 'app' }), hasBug, file }),
  );
  expect(violation?.property).toBe(hasBug ? NEVER_FIRES : undefined);
});
