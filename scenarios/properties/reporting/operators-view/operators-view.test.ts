import { describe, expect, it } from 'vitest';
import type { ClusterEvent, ControllerState } from '../../../../core/controller/index.ts';
import { patched } from '../../../testing/patch.ts';
import { ControllerFixture, documented } from '../../testing/controllers.ts';
import { operatorsView } from './operators-view.ts';

type Rumour = ControllerState['membership']['gossip']['entries'][number]['update'];

/** Three controllers and one node that is not a member. The tests observe the first controller. */
class ViewFixture extends ControllerFixture {
  constructor() {
    super(operatorsView(documented), 4);
    for (const node of [0, 1, 2, 3]) this.startController(node, 3).says('state.is_leaderless', {}, node);
  }

  says(eventType: ClusterEvent['eventType'], more: Partial<ClusterEvent> = {}, source = 0): this {
    const event = { eventType, source, at: this.world.localClock(source), ...more };
    return this.note(source, { kind: 'cluster-event', event });
  }

  saysOf(eventType: ClusterEvent['eventType'], id: number): this {
    return this.says(eventType, {
      peers: [{ id, addr: '', version: 'v2.0.0', apiAddresses: null, isPreferredLeader: false }],
    });
  }

  /** Sets whether gossip lists the fourth node as alive. */
  hears(standing: Rumour['standing']): this {
    const state = this.controller(0);
    const { address } = this.controller(3).fixed.settings;
    const rumour = { node: 3, address, incarnation: 9, cluster: 0, standing, refutation: 0 };
    const gossip = { ...state.membership.gossip, entries: [{ update: rumour, since: 0, transmissions: 0 }] };
    return this.release(0, { ...state, membership: { ...state.membership, gossip } });
  }
}

const MINUTE = 60_000_000;

describe('the property peer-events', () => {
  /** The first controller leads, and the fourth node, which is not a member, connects to it. */
  function visited(): ViewFixture {
    const b = new ViewFixture().ignoring('leader-events').makeLeader(0);
    return b.hears('alive').saysOf('peer.connected', 3);
  }

  it('passes if connections are reported, and a connected non-member is reported after a minute', () => {
    const b = visited().setOnline(0, 1, true).saysOf('peer.connected', 1);
    b.pass(MINUTE).saysOf('peer.not_member', 3).hears('dead').saysOf('peer.disconnected', 3);
    b.setOnline(0, 1, false).saysOf('peer.disconnected', 1);
    expect(b.end().violated).toEqual([]);
  });

  it.each([
    ['a member connects without an event', () => new ViewFixture().setOnline(0, 1, true)],
    ['a connection is reported that does not exist', () => new ViewFixture().saysOf('peer.connected', 2)],
    [
      'a new member is reported as disconnected before it can be missed',
      () =>
        new ViewFixture()
          .setOnline(0, 1, true)
          .saysOf('peer.connected', 1)
          .setOnline(0, 1, false)
          .saysOf('peer.disconnected', 1),
    ],
    [
      'a member is called none',
      () =>
        visited().setOnline(0, 1, true).saysOf('peer.connected', 1).pass(MINUTE).saysOf('peer.not_member', 1),
    ],
    [
      'a node that is no member is reported too soon',
      () =>
        visited()
          .pass(MINUTE - 1)
          .saysOf('peer.not_member', 3),
    ],
    [
      'it is reported twice',
      () => visited().pass(MINUTE).saysOf('peer.not_member', 3).saysOf('peer.not_member', 3),
    ],
    [
      'it is not reported',
      () => {
        const b = visited().pass(MINUTE).setOnline(0, 1, true).saysOf('peer.connected', 1);
        return b.setOnline(0, 2, true).saysOf('peer.connected', 2);
      },
    ],
    [
      'a follower reports it',
      () => {
        const b = new ViewFixture().hears('alive').saysOf('peer.connected', 3);
        return b.pass(MINUTE).saysOf('peer.not_member', 3);
      },
    ],
  ])('fails if %s', (_what, act) => {
    expect(act().end().violated).toEqual(['peer-events']);
  });

  it('expects no event for a step that a crash interrupted', () => {
    expect(new ViewFixture().setOnline(0, 1, true).stop(0).end().violated).toEqual([]);
  });
});

describe('the property leader-events', () => {
  it('passes if the first leader, a direct successor and the loss of the leader are each reported', () => {
    const b = new ViewFixture().raft(0, { leader: 1 }).says('state.has_leader', { leader: 1 });
    b.raft(0, { leader: 2 }).raft(0, { leader: -1 }).says('state.is_leaderless');
    expect(b.end().violated).toEqual([]);
  });

  it('fails if a leader or its absence is not reported, or the wrong one is, including at the start', () => {
    const untold = new ViewFixture().raft(0, { leader: 1 });
    const other = new ViewFixture().raft(0, { leader: 1 }).says('state.has_leader', { leader: 2 });
    const gone = new ViewFixture().raft(0, { leader: 1 }).says('state.has_leader', { leader: 1 });
    const started = new ViewFixture().stop(1).startController(1, 3);
    for (const b of [untold, other, gone.raft(0, { leader: -1 }), started]) {
      expect(b.end().violated).toEqual(['leader-events']);
    }
  });
});

describe('the property mode-events', () => {
  it('fails if a cluster with one version is reported as read-only', () => {
    expect(new ViewFixture().says('state.ro').end().violated).toEqual(['mode-events']);
    expect(new ViewFixture().says('state.rw').violated).toEqual(['mode-events']);
  });

  it('fails if controllers run two versions and no read-only event is reported, and passes if one is', () => {
    const mixed = (): ViewFixture => {
      const b = new ViewFixture();
      const { fixed, ...rest } = b.controller(1);
      const settings = { ...fixed.settings, version: 'v3.0.0' };
      b.stop(1)
        .startWith(1, { ...rest, fixed: { ...fixed, settings } })
        .says('state.is_leaderless', {}, 1);
      return b.ignoring('listed-fields').setOnline(0, 1, true).saysOf('peer.connected', 1);
    };
    expect(mixed().end().violated).toEqual(['mode-events']);
    expect(mixed().says('state.ro').end().violated).toEqual([]);
  });
});

describe('the property events-are-changes (S0.6)', () => {
  const fixture = (): ViewFixture => new ViewFixture().ignoring('peer-events').ignoring('leader-events');

  it('passes if opposite events, such as connected and disconnected, alternate', () => {
    const b = fixture()
      .saysOf('peer.connected', 1)
      .saysOf('peer.disconnected', 1)
      .saysOf('peer.connected', 1);
    b.says('state.has_leader', { leader: 1 }).says('state.is_leaderless');
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('events-are-changes')).toBe(9);
  });

  it.each<[string, (b: ViewFixture) => ViewFixture]>([
    ['a peer disconnects without having connected', (b) => b.saysOf('peer.disconnected', 1)],
    ['the lack of a leader is reported twice', (b) => b.says('state.is_leaderless')],
    [
      'a leader is reported twice',
      (b) => b.says('state.has_leader', { leader: 1 }).says('state.has_leader', { leader: 1 }),
    ],
    ['state.has_leader names none', (b) => b.says('state.has_leader')],
    [
      'state.is_leaderless names one',
      (b) => b.says('state.has_leader', { leader: 1 }).says('state.is_leaderless', { leader: 1 }),
    ],
  ])('fails if %s', (_, act) => {
    expect(act(fixture()).violated).toEqual(['events-are-changes']);
  });
});

describe('the property listed-fields', () => {
  /** Returns the wrong field in the first controller's list after the test has altered the real settings. */
  function wrong(b: ViewFixture, change: Partial<ControllerState['fixed']['settings']>): string | undefined {
    const other = b.controller(1);
    const settings = { ...other.fixed.settings, ...change };
    b.stop(1).startWith(1, { ...other, fixed: { ...other.fixed, settings } });
    b.violations.length = 0;
    b.release(0, patched(b.controller(0), { 'raft.configuration.index': 1 }));
    return b.violations.find(({ property }) => property === 'listed-fields')?.detail.expected;
  }

  it('passes for unaltered fields', () => {
    const b = new ViewFixture().setOnline(0, 1, true);
    expect(wrong(b, {})).toBeUndefined();
    expect(b.end().exercised.get('listed-fields')).toBeGreaterThan(0);
  });

  it('fails on a wrong address, a wrong version, or a wrong leader preference', () => {
    const heard = (): ViewFixture => new ViewFixture().peer(0, 1, { online: true, heardSentAt: 5 });
    expect(wrong(heard(), { address: 'tls:elsewhere:1' })).toBe('addr tls:elsewhere:1 of ctrl2');
    expect(wrong(heard(), { version: 'v9' })).toBe('version v9 of ctrl2');
    expect(wrong(heard(), { preferredLeader: true })).toBe('isPreferredLeader true of ctrl2');
  });
});

describe('the violations that the monitor reports', () => {
  const visit = (b: ViewFixture): ViewFixture => b.hears('alive').saysOf('peer.connected', 3);
  const lead = (b: ViewFixture): ViewFixture => b.ignoring('leader-events').makeLeader(0);
  const idle = (b: ViewFixture): ViewFixture => b.raft(0, {}).raft(0, {}).raft(0, {});

  it.each<[string, (b: ViewFixture) => ViewFixture, string[]]>([
    [
      'an unreported connection, once',
      (b) => idle(b.setOnline(0, 1, true)),
      ['ctrl2 connected / ctrl2 disconnected'],
    ],
    [
      'an event without a step',
      (b) => idle(b).saysOf('peer.connected', 1),
      ['ctrl2 disconnected / ctrl2 connected'],
    ],
    ['an unreported leader', (b) => b.raft(1, { leader: 0 }), ['ctrl1 as leader / no leader']],
    ['a start without an event', (b) => b.stop(1).startController(1, 3), ['no leader / no such event']],
    ['a wrong mode', (b) => b.says('state.ro'), ['state.rw / state.ro']],
    ['a non-member within its minute', (b) => idle(visit(lead(b)).pass(MINUTE - 1)), []],
    [
      'a non-member after its minute',
      (b) => idle(visit(lead(b)).pass(MINUTE)),
      ['peer.not_member ctrl4 / no such event'],
    ],
    [
      'an early event for a late visitor',
      (b) => visit(lead(b).pass(MINUTE)).saysOf('peer.not_member', 3),
      ['no such event / peer.not_member ctrl4'],
    ],
    ['a visitor from before the election', (b) => idle(lead(visit(b)).pass(MINUTE)), []],
    [
      'a visitor that has left',
      (b) => idle(visit(lead(b)).hears('dead').saysOf('peer.disconnected', 3).pass(MINUTE)),
      [],
    ],
    [
      'a visitor of a removed leader',
      (b) =>
        idle(
          visit(lead(b))
            .release(0, patched(b.controller(0), { 'raft.durable.removed': true }))
            .pass(MINUTE),
        ),
      [],
    ],
    [
      'a wrong version in the list',
      (b) =>
        b.release(
          0,
          patched(b.controller(0), { 'fixed.settings.version': 'v9', 'raft.configuration.index': 1 }),
        ),
      ['version v2.0.0 of ctrl1 / version v9 of ctrl1'],
    ],
  ])('are exact for %s', (_, act, lines) => {
    const { violations } = act(new ViewFixture()).end();
    expect(violations.map(({ detail }) => `${detail.expected} / ${detail.seen}`)).toEqual(lines);
  });
});
