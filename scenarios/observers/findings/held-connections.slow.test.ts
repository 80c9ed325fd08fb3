import { expect, it } from 'vitest';
import { attentionAfter } from './testing/attention-after.ts';
import type { Remark } from './attention.ts';

const remarksWith = (settings: string, forwarding = false): readonly Remark[] => {
  const cluster = `{ nodes: 3, config: { controller: { forwarding: ${forwarding} } } }\nbalancer: { profile: standard, ${settings} }`;
  const workload = '{ clients: 2, rate: 4/s, through: balancer }';
  const attention = attentionAfter('controllers', cluster, ['{ at: 20s, transfer: {} }'], '40s', workload);
  return (attention?.remarks ?? []).filter(({ kind }) => kind === 'connected-to-down');
};

it('reports clients that stay connected to the old leader, with the missing HAProxy option', () => {
  const [remark, ...others] = remarksWith('mode: tcp');
  expect(remark?.text).toMatch(
    /^client\d( and 1 other)? stayed connected to ctrl\d for (up to )?[\d.]+ s after it was marked down, for lack of `on-marked-down shutdown-sessions`$/,
  );
  expect(remark?.remedy).toContain('`default-server on-marked-down shutdown-sessions`');
  expect(others).toEqual([]);
  expect(remarksWith('mode: tcp, shutdownSessions: true')).toEqual([]);
  expect(remarksWith('mode: http')).toEqual([]);
});

it('does not report clients whose server forwards their requests', () => {
  expect(remarksWith('mode: tcp', true)).toEqual([]);
});

it('names the server that kept its clients longest, and not one that a client left long ago', () => {
  const balancer =
    '{ nodes: 3, config: { controller: { forwarding: false } } }\nbalancer: { profile: standard, mode: tcp }\nnetwork: { latency: 1ms..5ms }';
  const faults = ["{ at: 60s, isolate: '@leader', for: 90s }"];
  const workload = '{ clients: 4, through: balancer, rate: 5/s }';
  const remarks = attentionAfter('controllers', balancer, faults, '4m', workload)?.remarks ?? [];
  expect(remarks.filter(({ kind }) => kind === 'connected-to-down').map(({ text }) => text)).toEqual([
    expect.stringMatching(/^client\d and 3 others stayed connected to ctrl3 for up to /),
  ]);
});

it('reports how long the balancer kept a dead server marked up, and the new leader marked down', () => {
  const cluster = '{ nodes: 3 }\nbalancer: { inter: 2s, fall: 5, rise: 2 }';
  const lagsAfter = (faults: readonly string[]): readonly string[] =>
    (
      attentionAfter('controllers', cluster, faults, '50s', '{ clients: 1, through: balancer }')?.remarks ??
      []
    )
      .filter(({ kind }) => kind === 'rotation-lag')
      .map(({ text }) => text);
  // Five checks take 8 s to fail, and up to 2 s each to time out.
  expect(lagsAfter(["{ at: 20s, crash: '@leader', for: 25s }"])).toEqual([
    expect.stringMatching(
      /^ctrl\d, down from 0:20, was in rotation until 0:3\d \(`fall`: 5\); ctrl\d, leader from 0:2\d, was out of it until 0:[23]\d \(`rise`: 2\)$/,
    ),
  ]);
  expect(lagsAfter([])).toEqual([]);
});
