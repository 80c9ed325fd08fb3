import { describe, expect, it } from 'vitest';
import { FakeObservation, row } from './testing/fake-observation.ts';
import { TrueStatuses } from './true-statuses.ts';

type Change = (world: FakeObservation) => unknown;

/** Returns the true status of ctrl2 for ctrl1, after changes at the times 1, 2 and so on. */
function truthAfter(...changes: readonly Change[]) {
  const world = new FakeObservation();
  const statuses = TrueStatuses.of(world);
  world.start();
  for (const change of changes) change(world.pass(1));
  return statuses.of(0, 1);
}

const leads =
  (node: number): Change =>
  (world) =>
    world.respond(node, { holdsLease: true });
const wins =
  (node: number): Change =>
  (world) =>
    world.log(node, { kind: 'leadership-gained', term: 2 });
const transfers =
  (node: number): Change =>
  (world) =>
    world.log(node, { kind: 'transfer-started', term: 2, target: 1 });
const cut =
  (a: number, b: number): Change =>
  (world) =>
    world.setConnection(a, b, 'broken');
const degraded =
  (a: number, b: number): Change =>
  (world) =>
    world.setConnection(a, b, 'degraded');
const lists =
  (node: number, ...ids: number[]): Change =>
  (world) =>
    world.respond(node, { list: ids.map((id) => row(id)) });
const disk =
  (node: number, cluster: number, incarnation: number): Change =>
  (world) =>
    world.setDisk(node, { cluster, incarnation });
const restarts =
  (node: number): Change =>
  (world) =>
    world.emit((listener) => listener.onStop?.(node)).respond(node, {});
const fourVoters = [disk(3, 1, 40), ...[0, 1, 2, 3].map((node) => lists(node, 0, 1, 2, 3))];

describe('the true status of a member', () => {
  it.each<[string, boolean | undefined, ...Change[]]>([
    ['it is connected to the observer', true],
    ['its link to the observer is cut', false, cut(0, 1)],
    ['only the leader reaches it', true, cut(0, 1), leads(2)],
    ['only a new leader without a lease reaches it', true, cut(0, 1), wins(2)],
    ['a new leader without a lease does not reach it', false, cut(1, 2), wins(2)],
    ['a new leader reaches neither it nor a majority', true, ...fourVoters, cut(1, 2), cut(2, 3), wins(2)],
    ['a new leader reaches three of four voters, but not it', false, ...fourVoters, cut(1, 2), wins(2)],
    ['a new leader may not reach a majority', undefined, ...fourVoters, cut(1, 2), degraded(2, 3), wins(2)],
    [
      'a leader with a lease reaches neither it nor a majority',
      false,
      ...fourVoters,
      cut(1, 2),
      cut(2, 3),
      leads(2),
    ],
    [
      'a new leader needs a voter that has lost its disk',
      undefined,
      ...fourVoters,
      cut(1, 2),
      disk(3, 1, 41),
      wins(2),
    ],
    ['it does not list the observer, which leads', true, lists(1, 1, 2), leads(0)],
    ['a leader that hands over without a lease does not reach it', true, cut(1, 2), wins(2), transfers(2)],
    ['a leader that hands over with a lease does not reach it', false, cut(1, 2), leads(2), transfers(2)],
    [
      'only a leader that has lost its lease reaches it',
      false,
      cut(0, 1),
      wins(2),
      leads(2),
      (world) => world.respond(2, { holdsLease: false }),
    ],
    ['only the observer reaches it', false, cut(1, 2), leads(2)],
    ['the observer reaches it, but not the leader', true, cut(0, 2), cut(1, 2), leads(2)],
    ['the leader of another cluster does not reach it', true, disk(3, 2, 40), leads(3), cut(1, 3)],
    ['it has lost its disk', false, (world) => world.setDisk(1, null)],
    ['it has joined another cluster', false, disk(1, 2, 21)],
    ['it is cut off and does not list the observer', false, lists(1, 1, 2), cut(0, 1)],
    ['the leader reaches it before it lists anyone', true, leads(2), lists(1)],
    [
      'it is an initial member that is still blank',
      undefined,
      (world) => Object.assign(world, { incarnation: () => 20 }).setDisk(1, null),
    ],
    [
      'the observer has its new incarnation in the log',
      undefined,
      disk(1, 1, 21),
      (world) =>
        world.log(0, {
          kind: 'configuration',
          committed: false,
          configuration: {
            index: 9,
            members: [{ id: 1, incarnation: 21, suffrage: 'staging' }],
            removed: [],
          },
        }),
    ],
    ['the observer has restarted, and may know its new incarnation', undefined, restarts(0), disk(1, 1, 21)],
    ['the observer has restarted, and another member has joined again', true, restarts(0), disk(2, 1, 31)],
    [
      'the observer has restarted, and lists its new incarnation',
      true,
      restarts(0),
      disk(1, 1, 21),
      (world) => world.respond(0, { list: [row(0), row(1, { incarnation: 21 }), row(2)] }),
    ],
    ['its link is degraded', undefined, degraded(0, 1)],
    ['the link to the leader is degraded', undefined, leads(2), degraded(0, 2)],
    ['the observer is paused', undefined, cut(0, 0)],
    ['two leaders are in reach', undefined, leads(1), leads(2)],
    ['it has joined again as a new incarnation', false, disk(1, 1, 21)],
    ['it knows that it was removed', undefined, (world) => world.respond(1, { isMember: false })],
    ['it does not list the observer, and there is no leader', undefined, lists(1, 1, 2)],
    ['the observer lists only its own predecessor', undefined, disk(0, 1, 11)],
    ['the leader has removed it', undefined, leads(2), lists(2, 0, 2)],
    ['the leader has removed the observer', undefined, leads(2), lists(2, 1, 2)],
  ])('if %s, is online: %s', (_situation, online, ...changes) => {
    expect(truthAfter(...changes)?.online).toBe(online);
  });

  it.each<[string, number, ...Change[]]>([
    ['a change that concerns other pairs', 0, cut(1, 2)],
    ['a new leader', 1, leads(2)],
    ['a new leader, and then its lease', 1, wins(2), leads(2)],
    ['a change of its connection, although the status stays', 2, cut(0, 1), cut(0, 1)],
    ['the loss of a link to a node that leads soon after', 1, cut(0, 2), leads(2)],
  ])('after %s, has been constant since %i', (_change, since, ...changes) => {
    expect(truthAfter(...changes)?.since).toBe(since);
  });
});

describe('a member that has missed the join of its leader', () => {
  const lacksLeader: Change = (world) => world.respond(1, { list: [row(0), row(1)] });
  const learns: Change = (world) => world.respond(1, { list: [row(0), row(1), row(2)] });

  it('must be online within 3 s', () => {
    expect(truthAfter(lacksLeader, leads(2))).toMatchObject({ online: true, since: 2 });
  });

  it('gets no more time when it learns of that join', () => {
    expect(truthAfter(lacksLeader, leads(2), learns)).toMatchObject({ online: true, since: 2 });
  });
});
