import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { attentionAfter } from './testing/attention-after.ts';
import type { Remark } from './attention.ts';

describe('the findings of a passed run', () => {
  it('include a controller that is removed, and refused when it is added back', () => {
    const faults = ['{ at: 20s, remove: ctrl3 }', '{ at: 30s, join: { node: ctrl3 } }'];
    const attention = attentionAfter('controllers', '{ nodes: 3 }', faults);
    expect(attention?.refused).toEqual([
      {
        verb: 'join',
        request: 'join ctrl3 as voter',
        code: 'ALREADY_INITIALIZED',
        found: 'initialised: it was a member of this cluster, and was removed',
        remedy: expect.stringMatching(/^Keep its data directory.* rename the directory/) as string,
        at: expect.closeTo(30 * SECOND, -6) as number,
        times: 1,
      },
    ]);
    expect(attention?.nonMembers).toEqual([
      {
        node: 'ctrl3',
        status: 'removed',
        found: 'removed from the cluster',
        remedy: 'Stop it; or wipe its disk and start it: it joins as a new member.',
      },
    ]);
  });

  it('include a controller that comes back after its eviction', () => {
    const cluster = '{ nodes: 4, config: { eviction: { after: 10s } } }';
    const attention = attentionAfter('controllers', cluster, ['{ at: 15s, crash: ctrl1, for: 30s }']);
    expect(attention?.refused).toEqual([]);
    expect(attention?.nonMembers).toMatchObject([{ node: 'ctrl1', status: 'removed' }]);
    expect(attention?.nonMembers[0]?.found).toMatch(/^evicted at 0:2\d\.\d+ after 1\d(\.\d)? s of silence$/);
  });

  it('include a request without a running controller, or whose controller stopped', () => {
    const faults = [
      '{ at: 10s, crash: ctrl1, for: 10s }',
      '{ at: 12s, join: { node: ctrl4, via: ctrl1 } }',
      '{ at: 30s, join: { node: ctrl4, via: ctrl2 } }',
      '{ at: 30001ms, crash: ctrl2, for: 5s }',
    ];
    const refused = attentionAfter('controllers', '{ nodes: 3, spares: 1 }', faults)?.refused ?? [];
    expect(refused.map(({ code, found }) => [code, found])).toEqual([
      ['NOT_RUNNING', 'ctrl1 was not running'],
      ['NO_ANSWER', 'ctrl2 stopped before it responded'],
    ]);
  });

  it.each([
    [
      'faults that match no node',
      '{ nodes: 3 }',
      ["{ at: 0s, crash: '@removed', for: 1s }"],
      'none of the planned faults (1) took effect',
    ],
    [
      'each fault of the file that strikes nobody, changes nothing, or waits in vain, though others strike',
      '{ nodes: 3 }',
      [
        '{ at: 20s, crash: ctrl1, afterSend: { message: snapshot }, for: 10s }',
        '{ at: 25s, crash: ctrl2, for: 1s }',
        "{ at: 40s, crash: '@removed', for: 1s }",
        '{ at: 45s, restart: ctrl3 }',
      ],
      '3 of 4 planned faults did not take effect: crash @removed, back after 1 s; restart ctrl3; crash ctrl1 ',
    ],
    [
      'controllers that logged that they had no leader',
      '{ nodes: 3, config: { raft: { warnWhenLeaderlessFor: 10s, criticalWhenLeaderlessFor: 20s } } }',
      ['{ at: 10s, crash: ctrl1, for: 40s }', '{ at: 10s, crash: ctrl2, for: 40s }'],
      'ctrl3 logged CRITICAL: no leader for ',
    ],
  ])('include a remark about %s', (_, cluster, faults, text) => {
    const remarks = attentionAfter('controllers', cluster, faults)?.remarks ?? [];
    expect(remarks.some((remark) => remark.text.startsWith(text))).toBe(true);
  });

  it.each([
    ['{ at: 10s, drift: { node: ctrl1, ppm: 600ppm } }', 'the clock of ctrl1 ran 600 ppm too fast'],
    ['{ at: 10s, suspend: { node: ctrl1, for: 5s } }', 'the clock of ctrl1 stopped for 5 s'],
  ])('include a clock error that breaks leases, but only if leases are used: %s', (fault, text) => {
    const remarksOf = (system: string, reads: string): readonly Remark[] => {
      const cluster = `{ nodes: 3, config: { raft: { reads: ${reads} } } }`;
      return attentionAfter(system, cluster, [fault])?.remarks ?? [];
    };
    const [remark] = remarksOf('raft', 'lease');
    expect(remark?.text.startsWith(text)).toBe(true);
    expect(remark?.text).toMatch(/reads may be out of date$/);
    expect(remarksOf('raft', 'read-index')).toEqual([]);
    expect(remarksOf('controllers', 'read-index')[0]?.text).toMatch(/two leader endpoints may return 200$/);
  });

  it('include health checks that time out before a response can arrive', () => {
    const settings = (timeout: string): string =>
      `{ nodes: 3 }\nbalancer: { timeout: ${timeout} }\nnetwork: { latency: 1ms..30ms }`;
    const kinds = (timeout: string): readonly string[] =>
      (
        attentionAfter('controllers', settings(timeout), ['{ at: 1s, pause: { node: ctrl1, for: 1ms } }'])
          ?.remarks ?? []
      )
        .map(({ kind }) => kind)
        .filter((kind) => kind === 'short-checks');
    expect(kinds('45ms')).toEqual(['short-checks']);
    expect(kinds('100ms')).toEqual([]);
  });

  it('are also reported for plain Raft members', () => {
    const faults = [
      '{ at: 10s, join: { node: ctrl4 } }',
      '{ at: 20s, start: ctrl5 }',
      '{ at: 25s, promote: ctrl5 }',
      '{ at: 26s, promote: ctrl5 }',
    ];
    const attention = attentionAfter('raft', '{ nodes: 3, spares: 2 }', faults);
    expect(attention?.refused).toMatchObject([
      {
        request: 'join ctrl4 as voter',
        code: 'NOT_RUNNING',
        remedy: 'Start ctrl4, then retry.',
        times: 1,
      },
      { request: 'promote ctrl5', code: 'INVALID_CHANGE', times: 2 },
    ]);
    expect(attention?.nonMembers).toMatchObject([{ node: 'ctrl5', status: 'never-joined' }]);
  });

  it('are empty if every request succeeds', () => {
    const faults = [
      '{ at: 10s, start: ctrl4 }',
      '{ at: 12s, join: { node: ctrl4 } }',
      '{ at: 30s, transfer: {} }',
    ];
    expect(attentionAfter('controllers', '{ nodes: 3, spares: 1 }', faults)).toBeNull();
    expect(attentionAfter('raft', '{ nodes: 3, spares: 1 }', faults)).toBeNull();
  });
});
