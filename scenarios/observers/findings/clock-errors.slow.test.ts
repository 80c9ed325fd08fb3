import { describe, expect, it } from 'vitest';
import { attentionAfter } from './testing/attention-after.ts';

describe('the finding about clock errors', () => {
  it('gives advice that fits the cause: a suspended node, or a drifting clock', () => {
    const remedyOf = (fault: string, reads = 'read-index', system = 'controllers'): string | undefined => {
      const cluster = `{ nodes: 3, config: { raft: { reads: ${reads} } } }`;
      return attentionAfter(system, cluster, [fault])?.remarks?.[0]?.remedy;
    };
    const suspend = '{ at: 10s, suspend: { node: ctrl1, for: 5s } }';
    expect(remedyOf(suspend)).toBe('Do not suspend a running controller.');
    expect(remedyOf(suspend, 'lease', 'raft')).toBe(
      'Do not suspend a running member; set `reads: read-index` for reads that rely on no clock.',
    );
    expect(remedyOf('{ at: 10s, drift: { node: ctrl1, ppm: 600ppm } }')).toBe(
      'Synchronise the clocks, or raise `clockDriftBound`.',
    );
  });
});
