import { median } from '../statistics.ts';
import type { PeerSpeed } from './etcd-program.ts';
import type { PeerSamples } from './peer-benchmark.ts';

/**
 * Formats Lockstep's speed as ratios to that of etcd-io/raft. Each ratio comes from one round, and a cell has
 * their median and their range. The two send different numbers of messages for the same work, so the table also
 * compares the virtual time that they cover.
 */
export function peerTable(samples: readonly PeerSamples[]): string {
  const row = (name: string, cells: readonly string[]): string =>
    `${name.padEnd(36)}${cells.map((cell) => cell.padStart(20)).join('')}`;
  const section = (title: string, figure: keyof PeerSpeed): readonly string[] => {
    const ratios = (side: 'bare' | 'checked'): readonly string[] =>
      samples.map(({ rounds }) => withRange(rounds.map((round) => round[side][figure] / round.etcd[figure])));
    const etcd = samples.map(({ rounds }) => median(rounds.map((round) => round.etcd[figure])));
    return [
      row(
        title,
        samples.map(({ load }) => (load === 'rest' ? 'idle' : `proposals: ${load}`)),
      ),
      row(
        '  etcd-io/raft, nothing checked',
        etcd.map((value) => Math.round(value).toLocaleString('en-US')),
      ),
      row('  Lockstep ÷ etcd, nothing checked', ratios('bare')),
      row('  Lockstep ÷ etcd, all properties', ratios('checked')),
    ];
  };
  return [
    ...section('Messages per CPU second', 'messagesPerSecond'),
    '',
    ...section('Virtual seconds per CPU second', 'virtualPerReal'),
  ].join('\n');
}

function withRange(ratios: readonly number[]): string {
  return `${median(ratios).toFixed(2)} (${Math.min(...ratios).toFixed(2)}–${Math.max(...ratios).toFixed(2)})`;
}
