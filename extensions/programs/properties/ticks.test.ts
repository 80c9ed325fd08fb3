import { expect, it } from 'vitest';
import {
  SECOND,
  always,
  answersInTheEnd,
  confirmedIsKept,
  converges,
  defineSystem,
  doneAtLeastOnce,
  doneAtMostOnce,
  httpClient,
  inTheEnd,
  linearizable,
  noLeaks,
  noServerErrors,
  oneOwner,
  register,
  sometimes,
} from '../../../exports/index.ts';
import { CampaignTally } from '../../../reports/campaign/campaign-tally.ts';
import { databaseInvariants } from '../databases/shared/invariants.ts';
import { migrationSucceeds } from '../deployment/migration-succeeds.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';

it('only the properties of steps get a tick if a system does nothing but start', async () => {
  const idle = programWith(
    `import { always } from 'lockstep/assert'; export const work = () => always('fine', true);`,
    { state: () => undefined },
  );
  const system = defineSystem({
    nodes: { a: idle, b: idle },
    duration: SECOND,
    faults: ['blackhole'],
    objectives: { outage: '5s' },
    properties: [
      always('nothing yet', () => null),
      inTheEnd('nothing at all', () => null),
      sometimes('something'),
      answersInTheEnd(),
      confirmedIsKept({ write: 'work', read: 'work' }),
      converges(),
      doneAtLeastOnce({ submit: 'work' }),
      doneAtMostOnce(),
      linearizable(register),
      noLeaks(),
      noServerErrors(),
      oneOwner(),
      databaseInvariants,
      migrationSucceeds,
    ],
  });
  const { properties } = await observedRun(system, { requests: [], faults: [] });
  expect(properties.map(({ id }) => id)).toEqual(
    expect.arrayContaining([
      'assertions-hold',
      'programs-restart',
      'survives-blackhole',
      'requests-answered',
    ]),
  );
  expect(properties.filter(({ status }) => status !== 'not-exercised').map(({ id }) => id)).toEqual([
    'no-crash',
    'no-storm',
  ]);
});

it('a check that finds nothing to inspect gets no tick, and does not make a campaign vacuous', async () => {
  const app = programWith(
    `(await import('node:http')).createServer((_, response) => response.end()).listen(80);`,
  );
  const system = defineSystem({
    nodes: { app, ann: httpClient() },
    requests: { ann: [{ url: 'http://app/' }] },
    duration: SECOND,
    properties: [noServerErrors(), noLeaks()],
  });
  const result = await observedRun(system, {
    faults: [{ at: 0, fault: { kind: 'drift', node: 'app', ppm: 1 } }],
  });
  const properties = system.properties.slice(0, 3);
  const tally = new CampaignTally({
    scenario: 'idle',
    from: 1,
    to: 1,
    properties,
    required: properties.map(({ id }) => id),
  });
  tally.add({ seed: 1, result, observations: new Map(), faults: 1, skipped: 0, files: {} });
  expect(tally.summary(1)).toMatchObject({
    verdict: 'passed',
    properties: properties.map(() => ({ status: 'not-exercised' })),
  });
});

it('a server that is never ready gives no-server-errors nothing to check', async () => {
  const app = programWith(
    `(await import('node:http')).createServer((_, response) => response.writeHead(503).end()).listen(80);`,
  );
  const system = defineSystem({
    nodes: { app, ann: httpClient() },
    requests: { ann: [{ url: 'http://app/' }] },
    duration: SECOND,
    faults: [],
    properties: [noServerErrors()],
  });
  const { properties, responses } = await observedRun(system);

  expect(responses).toContainEqual(expect.objectContaining({ status: 503 }));
  expect(properties.find(({ id }) => id === 'no-server-errors')?.status).toBe('not-exercised');
});
