import { describe, expect, it } from 'vitest';
import { FakeObservation, row } from './testing/fake-observation.ts';
import { StatusRows } from './status-rows.ts';

type Change = (world: FakeObservation) => unknown;

/** Returns what ctrl1 must show for ctrl2, after changes at the times 1, 2 and so on. */
function expectedAfter(...changes: readonly Change[]) {
  const world = new FakeObservation();
  const rows = StatusRows.of(world);
  world.start();
  rows.refresh();
  for (const change of changes) {
    change(world.pass(1));
    rows.refresh();
  }
  return rows.expected(0, 1);
}

const leads =
  (node: number): Change =>
  (world) =>
    world.respond(node, { holdsLease: true });
const wins =
  (node: number): Change =>
  (world) =>
    world.log(node, { kind: 'leadership-gained', term: 2 });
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
const oneWay =
  (from: number, to: number): Change =>
  (world) =>
    Object.assign(world, {
      link: (a: number, b: number) => (a === to && b === from ? 'works' : world.connection(a, b).condition),
    }).setConnection(from, to, 'broken');
const heals =
  (a: number, b: number): Change =>
  (world) =>
    world.setConnection(a, b, 'works');
const stops: Change = (world) => [0, 1, 2, 3].map((node) => world.setConnection(1, node, 'broken'));
const joins: Change = (world) =>
  disk(1, 1, 20)(world.setDisk(1, null).respond(1, { list: [], isMember: false }));

describe('the expected status of a member', () => {
  it.each<[string, string | undefined, ...Change[]]>([
    ['all links work', 'online by rule 2'],
    ['it is down', 'offline by rule 1', stops],
    ['all its links are cut', 'offline by rule 1', cut(0, 1), cut(1, 2)],
    ['it has lost its disk', 'offline by rule 1', (world) => world.setDisk(1, null)],
    ['it has joined another cluster', 'offline by rule 1', disk(1, 2, 21)],
    ['it is down, and two leaders are in reach', 'offline by rule 1', stops, leads(0), leads(2)],
    ['it is cut off, and no link leads back', 'offline by rule 1', cut(1, 2), oneWay(1, 0)],
    ['two leaders are in reach', 'online by rule 2', leads(1), leads(2)],
    ['the observer reaches it, but not the leader', 'online by rule 2', cut(0, 2), cut(1, 2), leads(2)],
    [
      'the leader of another cluster does not reach it',
      'online by rule 2',
      disk(3, 2, 40),
      leads(3),
      cut(1, 3),
    ],
    ['it has just joined, and lists nobody yet', 'online by rule 2', joins],
    ['only the leader reaches it', 'online by rule 3', cut(0, 1), leads(2)],
    ['only the observer reaches it', 'offline by rule 3', cut(1, 2), leads(2)],
    ['only another follower reaches it', 'offline by rule 3', cut(0, 1)],
    ['only the observer reaches it, and there is no leader', 'online by rule 3', cut(1, 2)],
    ['it does not list the observer, which leads', 'online by rule 3', lists(1, 1, 2), leads(0)],
    ['it does not list the observer, and there is no leader', undefined, lists(1, 1, 2)],
    [
      'it is an initial member that is still blank',
      undefined,
      (world) => Object.assign(world, { incarnation: () => 20 }).setDisk(1, null),
    ],
    [
      'it is such a member, and is cut off',
      'offline by rule 1',
      (world) => Object.assign(world, { incarnation: () => 20 }).setDisk(1, null),
      cut(0, 1),
      cut(1, 2),
    ],
    ['it has joined again as a new incarnation', undefined, disk(1, 1, 21)],
    ['it knows that it was removed', undefined, (world) => world.respond(1, { isMember: false })],
    ['its link is degraded', undefined, degraded(0, 1)],
    ['its link to the leader is degraded', undefined, leads(2), degraded(1, 2)],
    ['it is in a partial partition with two leaders', undefined, cut(1, 2), leads(0), leads(2)],
    [
      'it is in a partial partition, and the leader has removed it',
      undefined,
      cut(0, 1),
      leads(2),
      lists(2, 0, 2),
    ],
  ])('if %s, is %s', (_situation, expected, ...changes) => {
    const status = expectedAfter(...changes);
    expect(status && `${status.online ? 'online' : 'offline'} by rule ${status.rule}`).toBe(expected);
  });

  it("in /members is the observer's own connection", () => {
    expect(expectedAfter(cut(0, 1), leads(2))).toMatchObject({ online: true, isConnected: false });
  });

  it.each<[string, number, ...Change[]]>([
    ['an election', 0, wins(2), leads(2)],
    ['a change of members', 0, lists(0, 0, 1)],
    ['the loss of another member', 0, cut(2, 2)],
    ['a reset of its connection', 1, heals(1, 2)],
    ['its crash, and an election', 1, stops, wins(2), leads(2)],
    ["its crash, and a change of the dead node's link", 1, stops, cut(1, 2)],
    [
      'its crash while the observer was a blank initial member, which then learns of the bootstrap',
      2,
      (world) => Object.assign(world, { incarnation: () => 10 }).setDisk(0, null),
      stops,
      disk(0, 1, 10),
    ],
    ['a partial partition, and an election', 2, cut(0, 1), wins(2)],
    ['a partial partition, and a fault elsewhere', 2, cut(0, 1), degraded(2, 3)],
  ])('after %s, counts its 3 s from %i', (_change, since, ...changes) => {
    expect(expectedAfter(...changes)?.since).toBe(since);
  });
});
