import { expect, it } from 'vitest';
import type { LinkView } from '../../../../sim/index.ts';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import { FakeWorld } from '../../testing/fake-world.ts';
import { BootstrapCandidates, truthfulSince } from './bootstrap-candidates.ts';

/** Four controllers without seeds, and a DNS that names the first three. */
function worldWith(patch: Patch): FakeWorld {
  const world = new FakeWorld(4, ['dns']);
  const controller = {
    state: { raft: {}, fixed: { settings: { discovery: { seeds: [], services: [4] } } } },
  };
  const dns = { state: { service: { kind: 'dns', named: 3 }, lying: null, truthSince: 30 } };
  patched([controller, controller, controller, controller, dns], patch).forEach((node, index) =>
    Object.assign(world.node(index), node),
  );
  return world;
}

it.each([
  [null, [1, 2, 3]],
  [2, [1, 2, 3]],
  [0, null],
])('finds a quorum without the isolated node 0, if an accepted proposal names node %s', (node, quorum) => {
  const world = worldWith(
    node === null
      ? {}
      : { '3.disk.raft': {}, '3.disk.membership.founding.accepted.charter.founders': [{ node }] },
  );
  expect(new BootstrapCandidates(world, 3, (a, b) => (a === 0) === (b === 0)).findQuorum()).toEqual(quorum);
});

it.each<[boolean, Patch, Partial<LinkView>]>([
  [true, {}, { loss: 0.05 }],
  [false, {}, { loss: 0.06 }],
  [false, {}, { cut: true }],
  [false, {}, { clogged: true }],
  [false, { '4.state.lying': {} }, {}],
  [false, { '4.state': undefined }, {}],
  [false, { '3.state': undefined }, {}],
  [true, { '4.state.service.kind': 'registry' }, { cut: true }],
  [true, { '2.state.fixed.settings.discovery.seeds': [3] }, { cut: true }],
])(
  'an unnamed node can meet the others: %s, with %j and %j on its link from the service',
  (expected, patch, link) => {
    const world = worldWith(patch);
    world.setOneWay(4, 3, link);
    expect(new BootstrapCandidates(world, 3, () => true).isConnected([0, 2, 3])).toBe(expected);
  },
);

it('knows in true time since when the services respond correctly', () => {
  const since = (patch: Patch): number => truthfulSince(Object.assign(worldWith(patch), { now: 100 }));
  expect({ withClockOffset: since({ '4.offset': 10 }), whileLying: since({ '4.state.lying': {} }) }).toEqual({
    withClockOffset: 20,
    whileLying: 100,
  });
});
