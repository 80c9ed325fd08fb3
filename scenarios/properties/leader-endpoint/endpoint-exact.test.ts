import { describe, expect, it } from 'vitest';
import type { HttpResponse } from '../../../core/controller/index.ts';
import { handleHttpRequest } from '../../../core/controller/health/health.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { ControllerFixture, documented } from '../testing/controllers.ts';
import { leaderEndpoint } from './leader-endpoint.ts';

const TARGET = '/health-checks/controller/raft';

/** Three controllers, of which the first leads with a lease. */
function led(): ControllerFixture {
  return new ControllerFixture(leaderEndpoint(documented), 3).startControllers().makeLeader(0);
}

/** Makes a node respond as the core does, with the given changes. */
function answers(
  fixture: ControllerFixture,
  node: number,
  change: Partial<HttpResponse> = {},
  method = 'GET',
  target = TARGET,
): readonly string[] {
  const request = { kind: 'http' as const, tag: 5, method, target };
  const { raft } = fixture.controller(node);
  const answer = handleHttpRequest(raft, request, fixture.world.localClock(node));
  fixture.respond(node, fixture.request(node, request), { ...answer, ...change });
  return fixture.end().violated;
}

describe('the property endpoint-exact (S3.1)', () => {
  it('passes if the leader returns 200 and a follower 429', () => {
    const fixture = led();
    expect(answers(fixture, 0)).toEqual([]);
    expect(answers(fixture, 1)).toEqual([]);
    expect(fixture.exercised.get('endpoint-exact')).toBe(2);
  });

  it.each([
    [0, 429],
    [1, 200],
  ] as const)('fails if node %i (0 is the leader) returns the wrong status %i', (node, status) => {
    expect(answers(led(), node, { status })).toEqual(['endpoint-exact']);
  });

  it('fails if a leader returns 200 at the instant when its lease expires by its own clock', () => {
    const lease = Math.floor(((DEFAULTS.raft.heartbeatTimeout - 1) * 999_500) / 1_000_500);
    expect(answers(led().pass(lease - 1), 0, { status: 200 })).toEqual([]);
    expect(answers(led().pass(lease), 0, { status: 200 })).toEqual(['endpoint-exact']);
  });

  it('fails on a 200 from a leader that is handing over', () => {
    const fixture = led();
    const { role } = fixture.controller(0).raft;
    if (role.kind !== 'leader') throw new Error('no leader');
    fixture.raft(0, { role: { ...role, leaseForfeited: true } });
    expect(answers(fixture, 0, { status: 200 })).toEqual(['endpoint-exact']);
  });

  it('passes for correct responses to other paths, methods and formats', () => {
    for (const [method, target] of [
      ['POST', '/nowhere'],
      ['POST', TARGET],
      ['HEAD', `${TARGET}?type=short`],
      ['GET', `${TARGET}?x=1&type=short`],
      ['GET', `${TARGET}?type&type=short`],
      ['GET', '/health-checks'],
      ['PUT', '/health-checks-of-mine/controller/raft'],
      ['GET', '/health-checks/controller/raft/more'],
      ['GET', '/raft-checks'],
      ['POST', '/raft-checks'],
    ] as const) {
      for (const node of [0, 1]) expect(answers(led(), node, {}, method, target)).toEqual([]);
    }
  });

  it('fails if a follower returns 429 on a path other than the leader endpoint', () => {
    expect(answers(led(), 1, { status: 429 }, 'GET', '/health-checks')).toEqual(['endpoint-exact']);
  });

  const short = { checks: [{ id: 'bolt.read', healthy: true }], healthy: true };
  const raft = { isLeader: true, isRaftEnabled: true } as const;
  it.each<[string, Partial<HttpResponse>, string, string]>([
    ['405 where there is nothing', { status: 405, allow: 'GET, HEAD' }, 'POST', '/nowhere'],
    ['405 without Allow', { allow: null }, 'POST', '/raft-checks'],
    ['Allow on another status', { allow: 'GET, HEAD' }, 'GET', TARGET],
    ['another tag', { tag: 6 }, 'GET', TARGET],
    ['no body', { body: null }, 'GET', TARGET],
    ['a body to HEAD', { body: { data: short, raft } }, 'HEAD', TARGET],
    ['no times', { body: { data: short, raft } }, 'GET', TARGET],
    ['no checks', { body: { data: { checks: [], healthy: true }, raft } }, 'GET', `${TARGET}?type=short`],
    [
      'the leader where it is not asked for',
      { body: { data: short, raft } },
      'GET',
      '/health-checks?type=short',
    ],
    [
      'the wrong leader in the body',
      { body: { data: short, raft: { ...raft, isLeader: false } } },
      'GET',
      `${TARGET}?type=short`,
    ],
  ])('fails on a wrong response with %s', (_, change, method, target) => {
    expect(answers(led(), 0, change, method, target)).toEqual(['endpoint-exact']);
  });
});
