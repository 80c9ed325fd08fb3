import { describe, expect, it } from 'vitest';
import { initialDurable, raft } from '../../raft/index.ts';
import type { RaftState } from '../../raft/index.ts';
import { replicatedMachine } from '../replicated/replicated.ts';
import type { Replicated } from '../replicated/replicated.ts';
import { raftOptions } from '../testing/settings.ts';
import { discardingOutbox } from '../testing/discarding-outbox.ts';
import { handleHttpRequest, healthJson } from './health.ts';
import type { HttpResponse } from './health.ts';

const EPOCH = 1_736_883_733_000_000;

/** Returns the only voter of a cluster, which becomes leader as soon as its election timer fires. */
function soleVoter(lead: boolean): RaftState<Replicated> {
  const process = raft(raftOptions, replicatedMachine);
  const durable = initialDurable([{ id: 0, incarnation: 1, suffrage: 'voter' }], 1, replicatedMachine);
  const state = process.start(0, { kind: 'durable', durable }, 2, 0, discardingOutbox);
  const later = raftOptions.heartbeatTimeout;
  return lead ? process.step(state, { kind: 'timer', timer: 0 }, later, discardingOutbox) : state;
}

function forwardId(
  state: RaftState<Replicated>,
  method: string,
  target: string,
  now = raftOptions.heartbeatTimeout,
): HttpResponse {
  return handleHttpRequest(state, { kind: 'http', tag: 7, method, target }, now);
}

/** Returns the JSON body of a response. */
function jsonOf({ body }: HttpResponse): string {
  if (body === null) throw new Error('no body');
  return healthJson(body, EPOCH);
}

const LEADER = '/health-checks/controller/raft';

describe('the leader endpoint (S3.1)', () => {
  it('responds with 200 on the leader and 429 on all other nodes, in both cases with the health check body', () => {
    expect(forwardId(soleVoter(true), 'GET', LEADER)).toMatchObject({
      status: 200,
      body: { raft: { isLeader: true } },
    });
    expect(forwardId(soleVoter(false), 'GET', LEADER)).toMatchObject({
      status: 429,
      body: { data: { healthy: true }, raft: { isLeader: false } },
    });
  });

  it('answers 429 on a leader whose lease has run out (S3.5)', () => {
    const leader = soleVoter(true);
    const expired = 3 * raftOptions.heartbeatTimeout;
    expect(forwardId(leader, 'GET', LEADER, expired).status).toBe(429);
  });

  it('is served at every health check path that ends in /controller/raft (S3.2)', () => {
    for (const path of [
      '/health-checks/v1/controller/raft',
      '/health-checksx/controller/raft',
      `${LEADER}?x=1`,
    ]) {
      expect(forwardId(soleVoter(false), 'GET', path).status).toBe(429);
    }
    for (const path of ['/health-checks/controller/raft/', '/health-checks?/controller/raft']) {
      expect(forwardId(soleVoter(false), 'GET', path)).toMatchObject({ status: 200, body: { raft: null } });
    }
  });
});

describe('the health checks (S3.2)', () => {
  it('return 200 on followers too, without any leader information', () => {
    const json = `{
    "data": {
        "checks": [
            {
                "healthy": true,
                "id": "bolt.read",
                "lastCheckDuration": "0s",
                "lastCheckTime": "2025-01-14T19:42:13Z"
            }
        ],
        "healthy": true
    },
    "meta": {}
}
`;
    for (const lead of [true, false]) {
      const response = forwardId(soleVoter(lead), 'GET', '/health-checks', 0);
      expect(response.status).toBe(200);
      expect(jsonOf(response)).toBe(json);
    }
  });

  it('keep the id and the health of each check with ?type=short', () => {
    const json = `{
    "data": {
        "checks": [
            {
                "healthy": true,
                "id": "bolt.read"
            }
        ],
        "healthy": true
    },
    "meta": {},
    "raft": {
        "isLeader": true,
        "isRaftEnabled": true
    }
}
`;
    expect(jsonOf(forwardId(soleVoter(true), 'GET', `${LEADER}?x=1&type=short`))).toBe(json);
    const full = forwardId(soleVoter(true), 'GET', LEADER);
    for (const query of ['type=long&type=short', 'x=type=short', 'type', 'atype=short', '']) {
      expect(forwardId(soleVoter(true), 'GET', `${LEADER}?${query}`)).toEqual(full);
    }
  });

  it.each(['POST', 'PUT', 'DELETE', 'OPTIONS', 'get'])('treat the HTTP method %s like GET', (method) => {
    for (const path of [LEADER, '/health-checks']) {
      expect(forwardId(soleVoter(false), method, path)).toEqual(forwardId(soleVoter(false), 'GET', path));
    }
  });

  it('treat HEAD like GET, but omit the body', () => {
    expect(forwardId(soleVoter(true), 'HEAD', LEADER)).toMatchObject({ status: 200, body: null });
    expect(forwardId(soleVoter(false), 'HEAD', LEADER)).toMatchObject({ status: 429, body: null });
  });

  it.each(['/health-checks/', '/health-checks/controller', '/health-checks-of-mine'])(
    'are served at any path that starts with /health-checks, such as %j',
    (target) => {
      expect(forwardId(soleVoter(false), 'GET', target)).toEqual(
        forwardId(soleVoter(false), 'GET', '/health-checks'),
      );
    },
  );

  it.each(['/', '/health-check', '/HEALTH-CHECKS', '/v1/health-checks', '/raft-checks/', ''])(
    'return 404 for any method at the unknown path %j',
    (target) => {
      for (const method of ['GET', 'POST']) {
        expect(forwardId(soleVoter(true), method, target)).toMatchObject({
          status: 404,
          allow: null,
          body: null,
        });
      }
    },
  );

  it('echo the number with which the client tagged its request', () => {
    expect(forwardId(soleVoter(true), 'GET', '/nowhere').tag).toBe(7);
  });
});

describe('the individual Raft checks (S3.5)', () => {
  it('answer 200 if all are healthy, and otherwise 503', () => {
    const led = forwardId(soleVoter(true), 'GET', '/raft-checks?type=short');
    expect(led.status).toBe(200);
    expect(led.body?.data).toEqual({
      checks: [
        { id: 'raft.leader', healthy: true },
        { id: 'raft.applied', healthy: true },
        { id: 'raft.member', healthy: true },
      ],
      healthy: true,
    });
    const leaderless = forwardId(soleVoter(false), 'GET', '/raft-checks');
    expect(leaderless.status).toBe(503);
    expect(leaderless.body).toMatchObject({ data: { healthy: false }, raft: { isLeader: false } });
    expect(leaderless.body?.data.checks.filter(({ healthy }) => !healthy).map(({ id }) => id)).toEqual([
      'raft.leader',
    ]);
  });

  it.each(['POST', 'PUT', 'get'])(
    'reject the HTTP method %s with status 405 and an Allow header',
    (method) => {
      expect(forwardId(soleVoter(true), method, '/raft-checks')).toMatchObject({
        status: 405,
        allow: 'GET, HEAD',
      });
    },
  );
});
