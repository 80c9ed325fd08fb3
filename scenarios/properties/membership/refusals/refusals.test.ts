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
