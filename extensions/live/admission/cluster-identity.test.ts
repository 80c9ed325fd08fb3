import { expect, it } from 'vitest';
import { clusterIds } from './cluster-identity.ts';

const listed = (...incarnations: number[]) =>
  incarnations.map(
    (incarnation) => ({ id: 0, node: 0, address: '', incarnation, suffrage: 'voter' }) as const,
  );
const charter = (...founders: number[]) => ({ cluster: founders[0], founders: listed(...founders) });
const configuration = { index: 1, members: listed(2, 3), removed: listed(1) };
const empty = { index: 0, members: [], removed: [] };

it.each([
  ['a member whose founder has been removed', configuration, { decided: charter(1, 2) }, 0, [1]],
  ['a member that has missed the id', configuration, {}, 0, [2, 3, 1]],
  [
    'a member that was first told of another cluster',
    configuration,
    { decided: charter(7, 3) },
    0,
    [2, 3, 1],
  ],
  ['a controller that has been added', configuration, { decided: charter(7) }, 1, [1]],
  ['a node that has only accepted a proposal', empty, { accepted: { charter: charter(7) } }, 0, [7]],
  ['a blank node that has only been told of a cluster', empty, { decided: charter(7) }, 0, []],
])('the ids of %s', (_, own, bootstrap, joined, expected) => {
  expect(clusterIds(own, { bootstrap: { decided: null, accepted: null, ...bootstrap }, joined })).toEqual(
    expected,
  );
});
