import { expect, it } from 'vitest';
import { patched } from '../../../testing/patch.ts';
import { partial } from '../../testing/checker-cases.ts';
import { documented } from '../../testing/controllers.ts';
import { MonitorFixture } from '../../testing/monitor-fixture.ts';
import { refusals } from './refusals.ts';

it.each([
  ['in a later step at the same time', true, 1, []],
  ['in the step of its arrival', true, 0, ['refusals-are-true']],
  ['that it cannot have forwarded', false, 1, ['refusals-are-true']],
])('checks a follower that refuses a read with BUSY %s', (_when, forwarding, steps, violated) => {
  const fixture = new MonitorFixture(
    refusals(patched(documented, { 'controller.forwarding': forwarding })),
  ).startAll();

  const id = fixture.request(0, partial({ kind: 'read' }));
  fixture.world.events += steps;
  fixture.respond(0, id, partial({ kind: 'refused', reason: 'BUSY' }));

  expect(fixture.violated).toEqual(violated);
});

it.each([
  ['has begun another join', true, []],
  ['has begun no join', false, ['join-refusals-are-true']],
])('checks a JOIN_IN_PROGRESS once the refusing step, which %s, is durable', (_what, hasBegun, violated) => {
  const fixture = new MonitorFixture(refusals(documented)).startAll();

  fixture.note(0, partial({ kind: 'join-ended', join: -1, node: 2, outcome: 'JOIN_IN_PROGRESS' }));
  fixture.world.node(0).savingSince = fixture.world.now;
  fixture.pass(5000);
  fixture.world.node(0).savingSince = -1;
  fixture.save(0, fixture.world.durable(0));
  if (hasBegun) fixture.send(0, 1, partial({ kind: 'join-check', join: 7 }));
  fixture.pass(1);

  expect(fixture.violated).toEqual(violated);
});
