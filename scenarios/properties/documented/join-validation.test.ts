import { describe, expect, it } from 'vitest';
import type { JoinRequest } from '../../../core/controller/index.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
import { joinRejectsInitialised } from './join-validation.ts';
import { RESERVATION_ENDED } from './stray-members.ts';
import { FakeObservation, row } from './testing/fake-observation.ts';

const RESERVATION_TIME = 1_000;
const REMOVAL_TIME = 50_000;
const OTHER_DATA = { cluster: 2, incarnation: 99 };
const MEMBERS = [row(0, { isLeader: true }), row(1), row(2, { suffrage: 'learner' })];

/** ctrl1 leads, ctrl3 is a learner, and ctrl4 is blank. */
function started(): FakeObservation {
  const world = new FakeObservation();
  joinRejectsInitialised(world, world, { reservation: RESERVATION_TIME, removal: REMOVAL_TIME });
  return world.start().respond(0, { list: MEMBERS }).pass(1);
}

const passed = (node: number, layer: 'network' | 'state' | 'consistency' | 'reservation') =>
  ({
    kind: 'join-audit',
    cluster: 1,
    join: 7,
    node,
    layer,
    outcome: 'passed',
    found: '',
    remedy: '',
  }) as const;
const GRANTED = { kind: 'join-reservation', cluster: 1, ticket: 40, event: 'granted' } as const;
const added = (world: FakeObservation) =>
  world.respond(0, { list: [...MEMBERS, row(3, { suffrage: 'learner' })] });

describe('the property join-rejects-initialised', () => {
  it('allows the join of a blank node', () => {
    const world = started().log(0, passed(3, 'network')).log(0, passed(3, 'state')).log(3, GRANTED);
    added(world.log(0, passed(3, 'reservation'))).setDisk(3, { cluster: 1, incarnation: 40 });
    expect(world).toMatchObject({ violations: [], exercised: 3 });
  });

  it.each([
    { previous: 'network', step: 'state' },
    { previous: 'consistency', step: 'reservation' },
  ] as const)('lets the step $step pass only for a node that was blank during it', ({ previous, step }) => {
    const before = started().setDisk(3, OTHER_DATA).pass(1).log(0, passed(3, previous));
    const during = started().log(0, passed(3, previous)).pass(1).setDisk(3, OTHER_DATA);
    expect(before.pass(1).log(0, passed(3, step)).messages).toEqual([
      expect.stringContaining('ctrl4, which is already'),
    ]);
    expect(during.pass(1).log(0, passed(3, step)).messages).toEqual([]);
  });

  it('lets a member pass the state check, unless it has been removed', () => {
    expect(started().log(0, passed(1, 'state')).violations).toHaveLength(0);
    const removed = started().respond(0, { list: MEMBERS.toSpliced(1, 1) });
    expect(removed.log(0, passed(1, 'state')).violations).toHaveLength(1);
  });

  it('fails if an initialized node grants a reservation', () => {
    expect(started().setDisk(3, OTHER_DATA).log(3, GRANTED).messages).toEqual([
      'ctrl4 grants a reservation, although it is already initialized.',
    ]);
  });

  it('fails if an initialized node is added without a reservation', () => {
    expect(added(started().setDisk(3, OTHER_DATA)).messages).toEqual([
      'ctrl1 adds ctrl4 as a member, although it is already initialized.',
    ]);
  });

  it('excuses a node that was initialized after it had lost its disk with the reservation', () => {
    const world = started()
      .log(3, GRANTED)
      .pass(1)
      .emit((listener) => listener.onDiskLost?.(3));
    expect(added(world.pass(1).setDisk(3, OTHER_DATA))).toMatchObject({
      violations: [],
      excused: [RESERVATION_ENDED.cause],
    });
  });

  it.each([
    { isDiskLost: true, violations: 0 },
    { isDiskLost: false, violations: 1 },
  ])(
    'excuses a reservation that the node has not logged only if it was lost: %j',
    ({ isDiskLost, violations }) => {
      const world = started().log(0, passed(3, 'consistency')).pass(1);
      if (isDiskLost) world.emit((listener) => listener.onDiskLost?.(3));
      expect(added(world.pass(1).setDisk(3, OTHER_DATA)).violations).toHaveLength(violations);
    },
  );

  it.each([
    { hasEnded: false, violations: 0 },
    { hasEnded: true, violations: 1 },
  ])(
    'lets a request for a demoted newcomer succeed only during its join (ended: $hasEnded)',
    ({ hasEnded, violations }) => {
      const world = started().log(0, passed(3, 'reservation'));
      world
        .respond(0, { list: [...MEMBERS, row(3, { suffrage: 'learner' })] })
        .setDisk(3, { cluster: 1, incarnation: 40 });
      if (hasEnded)
        world.log(0, {
          kind: 'join-ended',
          cluster: 1,
          join: 7,
          node: 3,
          outcome: 'joined',
          found: '',
          remedy: '',
        });
      const request: JoinRequest = { kind: 'join', tag: 0, node: 3, address: 'tls:a:1', suffrage: 'voter' };
      world.emit((listener) => listener.onJoinRequest?.(5, request, true));
      expect(world.emit((listener) => listener.onJoinResponse?.(0, 5, true)).violations).toHaveLength(
        violations,
      );
    },
  );

  it("fails if a node's data is replaced without a blank disk in between", () => {
    expect(started().setDisk(1, null).setDisk(1, OTHER_DATA).violations).toHaveLength(0);
    expect(started().setDisk(1, OTHER_DATA).violations).toHaveLength(1);
  });

  it.each([
    { node: 3, suffrage: 'voter', isOwnAddress: true, violations: 0 },
    { node: 1, suffrage: 'voter', isOwnAddress: true, violations: 0 },
    { node: 2, suffrage: 'learner', isOwnAddress: true, violations: 0 },
    { node: 1, suffrage: 'voter', isOwnAddress: false, violations: 1 },
    { node: 1, suffrage: 'learner', isOwnAddress: true, violations: 1 },
    { node: 2, suffrage: 'voter', isOwnAddress: true, violations: 1 },
  ] as const)('judges the success of a request for %j', ({ node, suffrage, isOwnAddress, violations }) => {
    const request: JoinRequest = { kind: 'join', tag: 0, node, address: 'tls:a:1', suffrage };
    const world = started().emit((listener) => listener.onJoinRequest?.(5, request, isOwnAddress));
    expect(world.emit((listener) => listener.onJoinResponse?.(1, 5, true)).violations).toHaveLength(
      violations,
    );
  });
});

function initializedAfter(time: number) {
  const { excused, violations } = added(
    started().log(3, GRANTED).pass(time).setDisk(3, OTHER_DATA).pass(RESERVATION_TIME),
  );
  return { causes: excused, violation: violations[0] ?? null };
}

testExcuse(RESERVATION_ENDED, {
  alone: () => initializedAfter(RESERVATION_TIME),
  withBug: () => initializedAfter(RESERVATION_TIME - 1),
});

describe('a member that was initialized after its reservation had ended', () => {
  const stray = () => added(started().log(3, GRANTED).pass(RESERVATION_TIME).setDisk(3, OTHER_DATA));
  const underLeader = () => stray().respond(0, { holdsLease: true });

  it('must not be reported as joined', () => {
    const line = { kind: 'join-ended', cluster: 1, join: 7, node: 3, found: '', remedy: '' } as const;
    expect(underLeader().log(0, { ...line, outcome: 'TIMEOUT' }).messages).toEqual([]);
    expect(underLeader().log(0, { ...line, outcome: 'joined' }).messages).toEqual([
      expect.stringContaining('ctrl1 reports that ctrl4 has joined'),
    ]);
  });

  it('must not be reported as joined in the response to a request from before', () => {
    const request = { node: 3, suffrage: 'learner', address: 'ctrl4' } as JoinRequest;
    const asked = started().emit((listener) => listener.onJoinRequest?.(5, request, true));
    const world = added(asked.log(3, GRANTED).pass(RESERVATION_TIME).setDisk(3, OTHER_DATA));
    expect(world.emit((listener) => listener.onJoinResponse?.(0, 5, true)).messages).toEqual([
      expect.stringContaining('ctrl1 reports that ctrl4 has joined'),
    ]);
  });

  it('must not get a vote', () => {
    const world = underLeader().respond(0, { list: [...MEMBERS, row(3)] });
    expect(world.messages).toEqual([expect.stringContaining('ctrl1 lists ctrl4 as a voter')]);
  });

  it('must be removed in time by a leader that works', () => {
    expect(underLeader().pass(REMOVAL_TIME - 1).messages).toEqual([]);
    expect(underLeader().pass(REMOVAL_TIME).messages).toEqual([expect.stringContaining('still lists ctrl4')]);
  });

  it('gives the leader its whole time again after it has lost its majority', () => {
    const world = underLeader()
      .pass(REMOVAL_TIME - 1)
      .setConnection(0, 1, 'broken');
    expect(
      world
        .pass(REMOVAL_TIME)
        .setConnection(0, 1, 'works')
        .pass(REMOVAL_TIME - 1).messages,
    ).toEqual([]);
    expect(world.pass(1).messages).toHaveLength(1);
  });

  it('is exempt until its removal', () => {
    expect(underLeader().ended).toEqual([]);
    const world = underLeader().respond(0, { list: MEMBERS });
    expect(world.pass(REMOVAL_TIME)).toMatchObject({ ended: [RESERVATION_ENDED.cause], violations: [] });
  });
});
