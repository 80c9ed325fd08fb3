import { expect, it } from 'vitest';
import { plainPaint } from '../../../reports/index.ts';
import { memberTable } from './member-table.ts';

it('distinguishes a connected non-member from a learner', () => {
  const member = {
    addr: 'tls:a:1',
    isVoter: false,
    isLeader: false,
    isConnected: true,
    version: 'v2',
    isSelf: false,
  };
  const table = memberTable(
    [
      { ...member, id: 'ctrl1', isVoter: true, isLeader: true, isSelf: true, raftConnCount: 0 },
      { ...member, id: 'ctrl2', raftConnCount: 1 },
      { ...member, id: 'ctrl3', raftConnCount: 0 },
      { ...member, id: 'ctrl4', isConnected: false, raftConnCount: 0 },
    ],
    { paint: plainPaint },
  );
  expect(table.slice(1).map((row) => row.trim().split(/ {2,}/).slice(0, 3))).toEqual([
    ['ctrl1', 'tls:a:1', 'yes'],
    ['ctrl2', 'tls:a:1', 'no'],
    ['ctrl3', 'tls:a:1', 'not a member'],
    ['ctrl4', 'tls:a:1', 'no'],
  ]);
});
