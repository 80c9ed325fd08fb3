import { describe, expect, it } from 'vitest';
import {
  apiErrorJson,
  clusterEventJson,
  leaderlessLine,
  memberListJson,
  noLeaderError,
  printLogLine,
} from './index.ts';
import type { ClusterEvent, ClusterEventType, ListedMember } from './index.ts';
import { healthJson } from './health/health.ts';

/** The Unix time in microseconds at local time 0: 2025-01-14T19:42:10Z. */
const EPOCH = 1_736_883_730_000_000;
const SECOND = 1_000_000;

function nameOf(node: number): string {
  return `ctrl${String(node + 1)}`;
}

describe("a controller's output matches OpenZiti's format byte for byte", () => {
  it('in the warning that there is no leader (S4.2)', () => {
    expect(printLogLine(leaderlessLine('warning', 10_497_482), 10_497_482)).toBe(
      '[  10.497] WARNING raft: {timeSinceLeader=[10.497482s]} cluster running without leader for longer than configured threshold',
    );
  });

  it('in the full and the short health check response (S3.1)', () => {
    const times = { lastCheckTime: 3 * SECOND, lastCheckDuration: 1_500 };
    const check = { id: 'bolt.read', healthy: true };
    const raft = { isLeader: true, isRaftEnabled: true } as const;
    const lines = (json: string): string[] => json.split('\n').map((line) => line.trim());
    const full = healthJson({ data: { checks: [{ ...check, ...times }], healthy: true }, raft }, EPOCH);
    expect(lines(full).join('')).toBe(
      '{"data": {"checks": [{"healthy": true,"id": "bolt.read","lastCheckDuration": "1.5ms","lastCheckTime": "2025-01-14T19:42:13Z"}],"healthy": true},"meta": {},"raft": {"isLeader": true,"isRaftEnabled": true}}',
    );
    const short = healthJson({ data: { checks: [check], healthy: true }, raft: null }, EPOCH);
    expect(lines(short).join('')).toBe(
      '{"data": {"checks": [{"healthy": true,"id": "bolt.read"}],"healthy": true},"meta": {}}',
    );
  });

  it('in the member list, with a disconnected member and a non-voter', () => {
    const addr = 'tls:ctrl1.example:1280';
    const leader: ListedMember = {
      id: 0,
      addr,
      isVoter: true,
      isLeader: true,
      version: 'v2.0.0',
      isConnected: true,
      isPreferredLeader: true,
      isSelf: true,
      raftConnCount: 0,
    };
    const away: ListedMember = {
      ...leader,
      id: 1,
      isLeader: false,
      version: '<not connected>',
      isConnected: false,
      isPreferredLeader: false,
      isSelf: false,
    };
    const learner: ListedMember = {
      ...away,
      id: 2,
      isVoter: false,
      version: 'v2.0.0',
      isConnected: true,
      raftConnCount: 1,
    };
    expect(memberListJson([leader, away, learner], nameOf)).toBe(
      `[{"id":"ctrl1","addr":"${addr}","isVoter":true,"isLeader":true,"version":"v2.0.0","isConnected":true,"isPreferredLeader":true,"isSelf":true,"raftConnCount":0},` +
        `{"id":"ctrl2","addr":"${addr}","isVoter":true,"isLeader":false,"version":"<not connected>","isConnected":false,"isPreferredLeader":false,"isSelf":false,"raftConnCount":0},` +
        `{"id":"ctrl3","addr":"${addr}","isVoter":false,"isLeader":false,"version":"v2.0.0","isConnected":true,"isPreferredLeader":false,"isSelf":false,"raftConnCount":1}]`,
    );
  });

  const listed = { id: 1, addr: 'tls:ctrl2.example:1280', version: 'v2.0.0', isPreferredLeader: true };
  const url = 'https://ctrl2.example:1280/health-checks';
  const peers = [{ ...listed, apiAddresses: { 'health-checks': [{ url, version: 'v1' }] } }];
  const members = [{ ...listed, apiAddresses: null }];
  const peerJson = (apis: string): string =>
    `"peers":[{"id":"ctrl2","addr":"tls:ctrl2.example:1280","version":"v2.0.0","apiAddresses":${apis},"isPreferredLeader":true}]`;
  const peersJson = peerJson(`{"health-checks":[{"url":"${url}","version":"v1"}]}`);
  const membersJson = peerJson('null');
  const details: Readonly<
    Record<ClusterEventType, readonly [Pick<ClusterEvent, 'index' | 'peers' | 'leader'>, string]>
  > = {
    'peer.connected': [{ peers }, `,${peersJson}`],
    'peer.disconnected': [{ peers }, `,${peersJson}`],
    'peer.not_member': [{ peers }, `,${peersJson}`],
    'members.changed': [{ peers: members, index: 7 }, `,"index":7,${membersJson}`],
    'leadership.gained': [{ peers: members }, `,${membersJson}`],
    'leadership.lost': [{}, ''],
    'state.has_leader': [{ leader: 1 }, ',"leaderId":"ctrl2"'],
    'state.is_leaderless': [{}, ''],
    'state.ro': [{}, ''],
    'state.rw': [{}, ''],
  };
  it.each(Object.entries(details).sort())('in the cluster event %s (S0.6)', (type, [leaderReport, json]) => {
    const event: ClusterEvent = {
      eventType: type as ClusterEventType,
      source: 0,
      at: 3.0625 * SECOND,
      ...leaderReport,
    };
    expect(clusterEventJson(event, EPOCH, nameOf)).toBe(
      `{"namespace":"cluster","eventType":"${type}","event_src_id":"ctrl1","timestamp":"2025-01-14T19:42:13.0625Z"${json}}`,
    );
  });

  it('in the no-leader error, which only requests that need a leader get while there is none (#2738)', () => {
    const refused = { kind: 'refused', tag: 1, reason: 'NOT_LEADER' } as const;
    const error = noLeaderError({ ...refused, leader: null });
    expect(error?.status).toBe(503);
    expect(error === null ? '' : apiErrorJson(error)).toBe(
      '{"error":{"code":"CLUSTER_NO_LEADER","message":"the cluster has no leader at present; ask again"},"meta":{}}',
    );
    expect(noLeaderError({ ...refused, leader: 2 })).toBeNull();
    expect(noLeaderError({ ...refused, reason: 'BUSY', leader: null })).toBeNull();
    const refusal = { code: 'NO_LEADER', found: 'none', remedy: 'ask again' } as const;
    for (const kind of ['joined', 'operated'] as const) {
      expect(noLeaderError({ kind, tag: 1, outcome: { kind: 'refused', refusal } })?.code).toBe(
        'CLUSTER_NO_LEADER',
      );
    }
  });
});
