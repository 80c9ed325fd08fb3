import { expect, it } from 'vitest';
import type { ControllerDurable } from '../../../core/controller/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { patched } from '../../testing/patch.ts';
import { partial } from '../testing/checker-cases.ts';
import type { Payload } from '../cluster.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { bootstrapAgreement } from './bootstrap-agreement.ts';
import { documented } from '../testing/controllers.ts';

type Step = (fixture: MonitorFixture) => unknown;

const ballot = (round: number) => ({ round, node: 0, incarnation: 1 });
const charter = (cluster: number) => ({ cluster, founders: [] });
const save =
  (nodes: number[], fields: object): Step =>
  (fixture) => {
    for (const node of nodes) {
      const founding = {
        promised: ballot(0),
        accepted: null,
        decided: null,
        ...fixture.world.node(node).disk?.membership.founding,
        ...fields,
      };
      fixture.saveDisk(
        node,
        patched({} as ControllerDurable, { membership: { founding, joining: { incarnation: node } } }),
      );
    }
  };
const promise = (nodes: number[], round: number): Step => save(nodes, { promised: ballot(round) });
const accept = (nodes: number[], round: number, cluster: number): Step =>
  save(nodes, { accepted: { ballot: ballot(round), charter: charter(cluster) } });
const send =
  (kind: string, round: number): Step =>
  (fixture) =>
    fixture.send(0, 1, { kind, ballot: ballot(round) } as Payload);

const PROPOSED = [promise([0, 1], 2), accept([0], 2, 7)];
const CHOSEN = [...PROPOSED, accept([1], 2, 7)];

it.each<[string, Step[], string[]]>([
  [
    'a complete round',
    [
      ...CHOSEN,
      send('founding-promise', 2),
      send('founding-accepted', 2),
      save([2], { decided: charter(7) }),
    ],
    [],
  ],
  ['a later round with the chosen value', [...CHOSEN, promise([1, 2], 3), accept([2], 3, 7)], []],
  [
    'a later round with another value',
    [...CHOSEN, promise([1, 2], 3), accept([2], 3, 8)],
    ['do not allow', 'other than the chosen'],
  ],
  [
    'another value before one is chosen',
    [promise([0, 1], 2), accept([0], 2, 7), promise([0, 1], 3), accept([0, 1], 3, 8)],
    ['do not allow'],
  ],
  ['a disjoint quorum', [...CHOSEN, promise([2, 3], 3), accept([2], 3, 8)], []],
  ['a late acceptance of an earlier round', [promise([1, 2], 1), ...CHOSEN, accept([2], 1, 8)], []],
  ['a broken promise', [...PROPOSED, promise([1], 3), accept([1], 2, 7)], ['below its promise']],
  ['a withdrawn promise', [promise([0], 2), promise([0], 1)], ['withdraws']],
  ['two values in one round', [...PROPOSED, accept([1], 2, 8)], ['a second initial']],
  [
    'an early decision',
    [...PROPOSED, save([0], { decided: charter(7) }), promise([0], 3)],
    ['no quorum has accepted'],
  ],
  [
    'responses that are not saved',
    [promise([0], 2), send('founding-promise', 3), send('founding-accepted', 2)],
    ['promise that is not', 'acceptance that is not'],
  ],
])('judges %s by the rules of Paxos, with a quorum of two', (_, steps, problems) => {
  const fixture = new MonitorFixture(
    bootstrapAgreement({ ...documented, controller: { ...DEFAULTS.controller, bootstrapExpect: 2 } }),
    4,
  );
  for (const step of steps) step(fixture);
  expect(fixture.violations.map(({ detail }) => detail.message)).toEqual(
    problems.map((text): unknown => expect.stringContaining(text)),
  );
});

it.each([
  [1, charter(7), 0, []],
  [1, null, 0, ['an init that bootstraps it']],
  [2, charter(7), 2, [expect.stringContaining('2 disks that hold it')]],
])(
  'trusts only a decision from before the run: start %i with %j',
  (starts, decided, bootstrapExpect, expected) => {
    const fixture = new MonitorFixture(
      bootstrapAgreement({ ...documented, controller: { ...DEFAULTS.controller, bootstrapExpect } }),
    );
    const durable = partial({ membership: { founding: { promised: ballot(0), accepted: null, decided } } });
    fixture.world.node(0).starts = starts - 1;
    fixture.start(2).start(0, durable, partial({ durable }));
    save([1], { decided: charter(7) })(fixture);
    expect(fixture.violations.map(({ detail }) => detail.expected)).toEqual(expected);
  },
);
