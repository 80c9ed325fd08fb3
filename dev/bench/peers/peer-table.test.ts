import { expect, it } from 'vitest';
import { peerTable } from './peer-table.ts';

const speed = (messagesPerSecond: number) => ({ messagesPerSecond, virtualPerReal: messagesPerSecond / 50 });

it('a ratio compares the measurements of one round, so a slow round does not distort it', () => {
  const rounds = [
    { etcd: speed(1000), bare: speed(2000), checked: speed(900) },
    { etcd: speed(100), bare: speed(300), checked: speed(120) },
    { etcd: speed(2000), bare: speed(3000), checked: speed(2200) },
  ];
  const lines = peerTable([{ load: '1/s', rounds }]).split('\n');
  expect(lines.slice(0, 4).map((line) => line.trim().split(/ {2,}/))).toEqual([
    ['Messages per CPU second', 'proposals: 1/s'],
    ['etcd-io/raft, nothing checked', '1,000'],
    ['Lockstep ÷ etcd, nothing checked', '2.00 (1.50–3.00)'],
    ['Lockstep ÷ etcd, all properties', '1.10 (0.90–1.20)'],
  ]);
});
