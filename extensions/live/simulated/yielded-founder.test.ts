import { expect, it } from 'vitest';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
import { FOUNDER_HAS_YIELDED, operatorChecks } from './testing/operators/operator-system.ts';
import { Site, newFolder } from './testing/operators/site.ts';
import { serviceState } from './testing/operators/watch.ts';

/** Checks at 100 s the lone founder `a`, which has yielded to a cluster that has last served at a time. */
function checkYielded(rivalServedAt: number, members = ['a', 'b']) {
  const site = new Site();
  const folder = newFolder(site.begin('founded', []));
  site.hosts.set('m2', {
    name: 'm2',
    service: { name: 'b', machines: { a: 'm1', b: 'm2' } },
    folder,
    run: null,
  });
  for (const name of members) site.wanted.listed.add(name);
  site.wanted.servedAt = rivalServedAt;
  site.begin('founded alone', []);
  site.wanted.yielded = 'a';
  const outcome = { causes: [] as string[], violation: null };
  const monitor = operatorChecks.monitor(
    { nodeCount: 1, recoveryFrom: 0 },
    {
      wakeAt() {},
      exercise() {},
      excuse: (_id, { cause }) => outcome.causes.push(cause),
      violate: (id) => (outcome.violation = id),
    },
  );
  const state = serviceState(site, 100, 0);
  const id = 'duplicate-displaces-nobody';
  monitor.onNote(0, state === 'yielded' ? { kind: state, id } : { kind: 'checked', id, problem: state });
  return outcome;
}

testExcuse(FOUNDER_HAS_YIELDED, {
  alone: () => checkYielded(99),
  // A leftover of a cluster that no longer serves has stopped the founder.
  withBug: () => checkYielded(50),
});

it('does not excuse a founder that has yielded to a cluster which lists it only in its settings', () => {
  expect(checkYielded(99, ['b', 'c'])).toEqual({
    causes: [],
    violation: 'duplicate-displaces-nobody',
  });
});
