import { describe, expect, it } from 'vitest';
import { BALANCER_PROFILES } from '../../balancer/balancer-settings.ts';
import type { BalancerSettings } from '../../balancer/balancer-settings.ts';
import type { BalancerState, Connection } from '../../balancer/balancer-state.ts';
import { asBalancer } from '../../raft-cluster/types.ts';
import type { ClusterContext } from '../cluster.ts';
import { Bench } from '../testing/bench.ts';
import { context as calm, inOffice } from '../testing/building.ts';
import { elect, stateOf } from '../testing/election.ts';
import { leaderEndpoint } from './leader-endpoint.ts';

/** Its node: after three members. */
const BALANCER = 3;
const MS = 1_000;

const fast: BalancerSettings = { ...BALANCER_PROFILES.fast, mode: 'tcp' };

/** Three members and a balancer, which a test plays. The fast profile: down after 2 failures, up after 1 pass. */
class Played extends Bench {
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

  /** The balancer's step: the health that it gives each server, and the check under way. */
  shows(health: readonly number[], checks: readonly number[] = [0, 0, 0]): this {
    const backends = health.map((each, i) => ({ health: each, check: checks[i] ?? 0, connected: false }));
    const fixed = { servers: [0, 1, 2], settings: this.settings };
    const { connections, tag } = this;
    const state: BalancerState = { fixed, backends, connections, turn: 0, tag };
    return this.release(BALANCER, state);
  }

  /** The balancer's step: the connections that it has then. */
  connects(connections: readonly Connection[]): this {
    this.connections = connections;
    return this.shows(this.healths());
  }

  /** A whole check of a server, and the health that the balancer gives it then. */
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

  /** The balancer passes a request on. */
  sendsTo(server: number): this {
    return this.send(BALANCER, server, { kind: 'read', tag: 1, query: { kind: 'get', key: 1 } });
  }

  /** A member leads, and keeps its lease for so long. */
  holdsLease(node: number, micros: number): this {
    if (stateOf(this, node).role.kind !== 'leader') elect(this, node, [(node + 1) % 3]);
    for (let left = micros; left > 0; left -= 50 * MS) {
      this.step(node, inOffice(stateOf(this, node), { quorumSentAt: this.world.localClock(node) }));
      this.pass(Math.min(50 * MS, left));
    }
    return this;
  }

  /** A leader commits the first entry of its term. */
  commits(node: number): this {
    const state = stateOf(this, node);
    if (state.role.kind !== 'leader') throw new Error('not a leader');
    return this.step(node, { ...state, commit: state.role.firstIndex });
  }

  private healths(): number[] {
    return (asBalancer(this.world.state(BALANCER))?.backends ?? []).map(({ health }) => health);
  }
}

describe('balancer-follows (S3.3)', () => {
  it('sees a request to a node that has been unable to answer 200 for longer than fall intervals and failed checks take', () => {
    const lease = 199_799;
    const bound = 2 * (500 + 500) * MS;
    const lost = (): Played => new Played().holdsLease(0, MS).pass(lease - MS);
    const inTime = lost().pass(bound);
    expect(inTime.sendsTo(0).end().violated).toEqual([]);
    expect(inTime.exercised.get('balancer-follows')).toBeGreaterThan(0);
    const late = lost().pass(1.01 * bound);
    expect(late.sendsTo(0).violated).toEqual(['balancer-follows']);
  });

  it.each(['is paused', 'is down', 'cannot be reached'])('sees a request to a leader that %s', (how) => {
    const played = new Played().holdsLease(0, 100 * MS);
    if (how === 'is paused') played.world.node(0).paused = true;
    if (how === 'is down') played.stop(0);
    if (how === 'cannot be reached') played.world.setLink(0, BALANCER, { cut: true });
    played.conditions().pass(2_200 * MS);
    expect(played.sendsTo(0).violated).toEqual(['balancer-follows']);
  });

  it('sees a leader that the balancer does not reach within a failed check, rise intervals and rise passed checks', () => {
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

  it('is content with requests over a connection that may stay open', () => {
    const lost = (played: Played): Played => played.holdsLease(0, MS).pass(5_000 * MS);
    const passedOn = { client: 4, server: 0, asked: 1, tag: 7, refused: false };
    const answered = { ...passedOn, tag: 0 };
    const kept = lost(new Played()).connects([answered]).connects([passedOn]);
    expect(kept.sendsTo(0).end().violated).toEqual([]);
    const chosen = lost(new Played()).connects([]).connects([passedOn]);
    expect(chosen.sendsTo(0).violated).toEqual(['balancer-follows']);
    const open = lost(new Played({ ...fast, shutdownSessions: true }))
      .connects([answered])
      .connects([passedOn]);
    expect(open.sendsTo(0).violated).toEqual(['balancer-follows']);
  });

  it('gives a node that answers 429 less time than one that may be silent', () => {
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

  it('counts from when a 200 arrives that was sent in time', () => {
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

  it('expects nothing over slow links', () => {
    const played = new Played().checks(0, 429, 0);
    played.world.setLink(0, BALANCER, { latency: [MS, 51 * MS] });
    played.conditions();
    expect(played.holdsLease(0, 5_000 * MS).end().violated).toEqual([]);
  });
});

describe('balancer-counts (S3.3)', () => {
  it('is content with two failures in a row before down, and one pass before up', () => {
    const played = new Played();
    played.checks(0, 200, 2).checks(0, 429, 1).checks(0, 'silence', 0).checks(0, 200, 2);
    expect(played.end().violated).toEqual([]);
    expect(played.exercised.get('balancer-counts')).toBe(2);
  });

  it('sees one marked down too soon, or too late', () => {
    expect(new Played().checks(0, 200, 2).checks(0, 429, 0).violated).toEqual(['balancer-counts']);
    expect(new Played().checks(0, 200, 2).checks(0, 429, 1).checks(0, 429, 1).violated).toEqual([
      'balancer-counts',
    ]);
  });

  it('sees the first failure of all not count for down', () => {
    expect(new Played().checks(0, 429, 1).violated).toEqual(['balancer-counts']);
  });

  it('sees one marked up without a pass', () => {
    expect(new Played().checks(0, 429, 0).checks(0, 'silence', 2).violated).toEqual(['balancer-counts']);
  });

  it('sees a check that outlasts its timeout', () => {
    const played = new Played();
    played.shows([1, 1, 1], [7, 0, 0]);
    played.send(BALANCER, 0, { kind: 'connect', tag: 7 });
    played.pass(501 * MS);
    played.shows([0, 1, 1], [8, 0, 0]);
    expect(played.violated).toEqual(['balancer-counts']);
  });
});

describe('the time that failing over takes', () => {
  const since = (played: Played, at: number): number => Math.round((played.world.now - at) / 1000);

  it('runs from the last possible commit to the next first one, and to when the balancer knows of it', () => {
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

  it('counts the time for which the old leader was cut off, but still led', () => {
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
