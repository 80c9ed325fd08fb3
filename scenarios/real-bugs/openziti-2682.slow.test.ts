import { describe, expect, it } from 'vitest';
import { reproduce } from './testing/reproduce.ts';

describe('an analogue of OpenZiti #2682: a bootstrap is given up after a timeout', () => {
  it.each([1, 2, 3, 4])('nodes that start minutes apart bootstrap within the bound (seed %i)', (seed) => {
    const run = reproduce(
      {
        nodes: 3,
        starts: '0s..4m',
        discovery: '{ bootstrapExpect: 3, retry: { max: 20s } }',
        duration: '5m',
        more: 'recovery: 4m',
        faults: [],
      },
      seed,
    );
    // The last node starts within four minutes. After two backoffs and an election there is a leader.
    run.until(240 + 60);
    expect(run.leader).not.toBe('');
    expect(new Set(['ctrl1', 'ctrl2', 'ctrl3'].map((name) => run.clusterOf(name))).size).toBe(1);
    expect(run.clusterOf('ctrl1')).not.toBe(0);
    run.end('forms', 'one-cluster-id', 'founding-agrees');
  });

  it('a single node waits for the others indefinitely, and does not bootstrap alone', () => {
    const run = reproduce(
      {
        nodes: 3,
        starts: '0s..0s',
        discovery: '{ bootstrapExpect: 3, retry: { max: 20s } }',
        duration: '22m',
        more: 'recovery: 4m',
        faults: ['{ at: 10ms, crash: ctrl2, for: 20m }', '{ at: 10ms, crash: ctrl3, for: 20m }'],
      },
      1,
    );
    run.until(1200);
    expect(run.clusterOf('ctrl1')).toBe(0);
    run.until(1260);
    expect(run.leader).not.toBe('');
    run.end('forms', 'one-cluster-id', 'searches-in-order');
  });
});
