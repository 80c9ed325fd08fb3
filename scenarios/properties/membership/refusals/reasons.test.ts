import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { asLeader, follower, preparedDisk } from '../../testing/builders.ts';
import { documented } from '../../testing/controllers.ts';
import { MonitorFixture } from '../../testing/monitor-fixture.ts';
import { operatorReasons } from './reasons.ts';
import { RefusalRecord } from './refusal-record.ts';
import { refusals } from './refusals.ts';

it.each([
  ['staging', 1, true],
  ['staging', 60, false],
  ['learner', 1, false],
])('NOT_CAUGHT_UP for a %s member that was removed %i s ago is true: %j', (suffrage, seconds, isTrue) => {
  const { world } = new MonitorFixture(refusals(documented)).startAll();
  const record = Object.assign(new RefusalRecord(documented, world), { wasDisturbed: () => false });
  const after = asLeader(follower(0, preparedDisk(0)), []);
  const members = [...after.configuration.members, { id: 3, incarnation: 4, suffrage }];
  record.onStep(0, { ...after, configuration: { ...after.configuration, members } }, after);
  world.now += seconds * SECOND;

  const request = { verb: 'set-suffrage', node: 3, suffrage: 'voter' };
  const [catchingUp] = operatorReasons(record, 0, request, 'NOT_CAUGHT_UP');

  expect(catchingUp).toEqual(['a member that is catching up', isTrue]);
});
