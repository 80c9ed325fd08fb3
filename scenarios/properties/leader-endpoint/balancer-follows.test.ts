import { describe, expect, it } from 'vitest';
import { BALANCER_PROFILES } from '../../nodes/balancer/balancer-settings.ts';
import type { BalancerSettings } from '../../nodes/balancer/balancer-settings.ts';
import type { BalancerState, Connection } from '../../nodes/balancer/balancer-state.ts';
import { asBalancer } from '../../nodes/raft-cluster/types.ts';
import type { ClusterContext } from '../cluster.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { context as calm, withLeaderRole } from '../testing/builders.ts';
import { elect, stateOf } from '../testing/election.ts';
import { leaderEndpoint } from './leader-endpoint.ts';

/** The balancer's node, which follows the three members. */
const BALANCER = 3;
const MS = 1_000;

const fast: BalancerSettings = { ...BALANCER_PROFILES.fast, mode: 'tcp' };

/**
 * Three members and a balancer that the test controls. With the fast profile, a server is down after two
 * failed checks, and up after one pass.
 */
class Played extends MonitorFixture {
  private readonly settings: BalancerSettings;
  private connections: readonly Connection[] = [];
  private tag = 0;

  constructor(settings = fast) {
    const context: ClusterContext = { ...calm, balancer: settings };
    super(leaderEndpoint(context), 3, ['balancer', 'dns1']);
    this.settings = settings;
    this.startAll(3);
    this.start(BALANCER);
    this.shows([1, 1, 1]);
  }

  /** Takes a step of the balancer that sets each server's health and its pending check. */
  shows(health: readonly number[], checks: readonly number[] = [0, 0, 0]): this {
    const backends = health.map((each, i) => ({ health: each, check: checks[i] ?? 0, connected: false }));
    const fixed = { servers: [0, 1, 2], settings: this.settings };
    const { connections, tag } = this;
    const state: BalancerState = { fixed, backends, connections, turn: 0, tag };
    return this.release(BALANCER, state);
  }

  /** Takes a step of the balancer that sets its connections. */
  connects(connections: readonly Connection[]): this {
    this.connections = connections;
    return this.shows(this.healths());
  }

  /** Performs a complete check of a server, and sets the resulting health. */
  checks(server: number, status: 200 | 429 | 'silence', health: number): this {
    this.tag += 1;
    const { tag } = this;
    const before = this.healths();
    this.shows(
      before,
      [0, 1, 2].map((i) => (i === server ? tag : 0)),
    );
    this.send(BALANCER, server, { kind: 'connect', tag });
    if (status !== 'silence') {
      this.deliver(server, BALANCER, { kind: 'http-response', tag, status, allow: null, body: null });
    }
    return this.shows(before.with(server, health));
  }

  /** Makes the balancer forward a request. */
  sendsTo(server: number): this {
    return this.send(BALANCER, server, { kind: 'read', tag: 1, query: { kind: 'get', key: 1 } });
  }

  /** Makes a member lead and keep its lease for the given time. */
  holdsLease(node: number, micros: number): this {
    if (stateOf(this, node).role.kind !== 'leader') elect(this, node, [(node + 1) % 3]);
    for (let left = micros; left > 0; left -= 50 * MS) {
      this.step(node, withLeaderRole(stateOf(this, node), { quorumSentAt: this.world.localClock(node) }));
      this.pass(Math.min(50 * MS, left));
    }
    return this;
  }

  /** Makes a leader commit the first entry of its term. */
  commits(node: number): this {
    const state = stateOf(this, node);
    if (state.role.kind !== 'leader') throw new Error('not a leader');
    return this.step(node, { ...state, commit: state.role.firstIndex });
  }

  private healths(): number[] {
    return (asBalancer(this.world.state(BALANCER))?.backends ?? []).map(({ health }) => health);
  }
}

describe('the property balancer-follows (S3.3)', () => {
  it('fails on a request to a node that has been unable to return 200 for longer than `fall` checks take', () => {
    const lease = 199_799;
    const bound = 2 * (500 + 500) * MS;
    const lost = (): Played => new Played().holdsLease(0, MS).pass(lease - MS);
    const inTime = lost().pass(bound);
    expect(inTime.sendsTo(0).end().violated).toEqual([]);
    expect(inTime.exercised.get('balancer-follows')).toBeGreaterThan(0);
    const late = lost().pass(1.01 * bound);
    expect(late.sendsTo(0).violated).toEqual(['balancer-follows']);
  });

  it.each(['is paused', 'is down', 'cannot be reached'])('fails on a request to a leader that %s', (how) => {
    const played = new Played().holdsLease(0, 100 * MS);
    if (how === 'is paused') played.world.node(0).paused = true;
    if (how === 'is down') played.stop(0);
    if (how === 'cannot be reached') played.world.setLink(0, BALANCER, { cut: true });
    played.conditions().pass(2_200 * MS);
    expect(played.sendsTo(0).violated).toEqual(['balancer-follows']);
  });

  it('fails if the balancer takes longer to mark a leader up than one failed check plus `rise` passed checks', () => {
    const away = (): Played => new Played().checks(0, 429, 0);
    const late = away().holdsLease(0, 1_499 * MS);
    expect(late.violated).toEqual([]);
    expect(late.holdsLease(0, 10 * MS).violated).toEqual(['balancer-follows']);
    const reached = away()
      .holdsLease(0, 1_400 * MS)
      .checks(0, 200, 2)
      .holdsLease(0, 5_000 * MS);
    expect(reached.end().violated).toEqual([]);
  });

  it('allows requests over an existing connection that may stay open', () => {
    const lost = (played: Played): Played => played.holdsLease(0, MS).pass(5_000 * MS);
    const passedOn = { client: 4, server: 0, clientTag: 1, tag: 7, refused: false };
    const answered = { ...passedOn, tag: null };
    const kept = lost(new Played()).connects([answered]).connects([passedOn]);
    expect(kept.sendsTo(0).end().violated).toEqual([]);
    const chosen = lost(new Played()).connects([]).connects([passedOn]);
    expect(chosen.sendsTo(0).violated).toEqual(['balancer-follows']);
    const open = lost(new Played({ ...fast, shutdownSessions: true }))
      .connects([answered])
      .connects([passedOn]);
    expect(open.sendsTo(0).violated).toEqual(['balancer-follows']);
  });

  it('requires a node that returns 429 to be marked down sooner than one that may be silent', () => {
    const lost = (): Played =>
      new Played({ ...BALANCER_PROFILES.standard, rise: 1, mode: 'tcp' }).pass(3_000 * MS).holdsLease(0, MS);
    const sentAfter = (played: Played, ms: number): readonly string[] =>
      played.pass(ms * MS).sendsTo(0).violated;
    const silent = lost();
    silent.world.node(0).paused = true;
    expect(sentAfter(silent.conditions(), 11_900)).toEqual([]);
    expect(sentAfter(lost(), 7_900)).toEqual([]);
    expect(sentAfter(lost(), 8_100)).toEqual(['balancer-follows']);
  });

  it('starts its time limit when the last 200 response arrives that was correct when it was sent', () => {
    const late = (): Played => {
      const answer = { kind: 'http-response', tag: 1, status: 200, allow: null, body: null } as const;
      return new Played()
        .holdsLease(0, MS)
        .pass(400 * MS)
        .deliver(0, BALANCER, answer, 400 * MS);
    };
    expect(
      late()
        .pass(1_999 * MS)
        .sendsTo(0)
        .end().violated,
    ).toEqual([]);
    expect(
      late()
        .pass(2_010 * MS)
        .sendsTo(0).violated,
    ).toEqual(['balancer-follows']);
  });

  it('is not checked over slow links', () => {
    const played = new Played().checks(0, 429, 0);
    played.world.setLink(0, BALANCER, { latency: [MS, 51 * MS] });
    played.conditions();
    expect(played.holdsLease(0, 5_000 * MS).end().violated).toEqual([]);
  });
});

describe('the property balancer-counts (S3.3)', () => {
  it('passes if a server is down after two consecutive failures and up after one pass', () => {
    const played = new Played();
    played.checks(0, 200, 2).checks(0, 429, 1).checks(0, 'silence', 0).checks(0, 200, 2);
    expect(played.end().violated).toEqual([]);
    expect(played.exercised.get('balancer-counts')).toBe(2);
  });

  it('fails if a server is marked down too soon or too late', () => {
    expect(new Played().checks(0, 200, 2).checks(0, 429, 0).violated).toEqual(['balancer-counts']);
    expect(new Played().checks(0, 200, 2).checks(0, 429, 1).checks(0, 429, 1).violated).toEqual([
      'balancer-counts',
    ]);
  });

  it('fails if a server stays up after its very first check has failed', () => {
    expect(new Played().checks(0, 429, 1).violated).toEqual(['balancer-counts']);
  });

  it('fails if a server is marked up without a passed check', () => {
    expect(new Played().checks(0, 429, 0).checks(0, 'silence', 2).violated).toEqual(['balancer-counts']);
  });

  it('fails if a check exceeds its timeout', () => {
    const played = new Played();
    played.shows([1, 1, 1], [7, 0, 0]);
    played.send(BALANCER, 0, { kind: 'connect', tag: 7 });
    played.pass(501 * MS);
    played.shows([0, 1, 1], [8, 0, 0]);
    expect(played.violated).toEqual(['balancer-counts']);
  });
});

describe('the failover time', () => {
  const since = (played: Played, at: number): number => Math.round((played.world.now - at) / 1000);

  it("runs from the old leader's last possible commit to the new leader's first commit, and to the balancer's switch", () => {
    const played = new Played();
    played
      .holdsLease(0, 100 * MS)
      .commits(0)
      .holdsLease(0, 100 * MS)
      .checks(1, 429, 0);
    played.stop(0);
    const lostAt = played.world.now;
    played.holdsLease(1, 50 * MS);
    expect(played.measured.get('failoverMs')).toBeUndefined();
    played.commits(1);
    const gained = since(played, lostAt);
    expect(played.measured.get('failoverMs')).toEqual([gained]);
    expect(played.measured.get('loadBalancerFailoverMs')).toBeUndefined();
    played.pass(50 * MS).checks(1, 200, 2);
    expect(played.measured.get('loadBalancerFailoverMs')).toEqual([gained + 50]);
  });

  it('includes the time in which the old leader was cut off but still led', () => {
    const played = new Played();
    played
      .holdsLease(0, 100 * MS)
      .commits(0)
      .holdsLease(0, 100 * MS);
    const answeredAt = played.world.now - 50 * MS;
    played
      .pass(5_000 * MS)
      .holdsLease(1, 50 * MS)
      .commits(1);
    expect(played.measured.get('failoverMs')).toEqual([since(played, answeredAt)]);
  });
});
