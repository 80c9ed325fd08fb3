import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { FindingContext } from '../facts/facts.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import { FakeWorld } from '../../properties/testing/fake-world.ts';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { watchBalancer } from './balancer.ts';

const RUN = patched(generateRun(openScenario('leader-failover'), 1, { duration: SECOND }), {
  through: 'balancer',
  'balancer.mode': 'tcp',
  'balancer.check': 'http',
  'balancer.rise': 2,
  'balancer.fall': 3,
});

/**
 * Each string describes the servers in one second: `l` leads, `f` follows and `d` is down, in upper case if the
 * balancer has marked the server up. `servers` lists the server to which each client is connected.
 */
function findingsOf(
  seconds: readonly string[],
  servers: readonly number[] = [],
  patch: Patch = {},
): string[] {
  const generated = patched(RUN, patch);
  const world = new FakeWorld(3, ['client1', 'client2', 'client3', 'balancer']);
  const watcher = watchBalancer(new FindingContext(world, generated), {
    wakeAt: (at) => expect(at).toBe(world.now + SECOND),
  });
  for (const letters of seconds) {
    world.now += SECOND;
    const backends = [...letters].map((letter, node) => {
      const up = !/d/i.test(letter);
      if (world.isUp(node) && !up) watcher.onStop?.(node, null);
      Object.assign(world.node(node), {
        up,
        state: { durable: {}, role: { kind: /l/i.test(letter) ? 'leader' : 'follower' } },
      });
      return { health: /[A-Z]/.test(letter) ? 2 : 0 };
    });
    const connections = servers.map((server, index) => ({ client: 3 + index, server }));
    Object.assign(world.node(6), {
      state: { fixed: { servers: [0, 1, 2], settings: generated.balancer }, backends, connections },
    });
    watcher.onWake?.();
  }
  return watcher.findings().map(({ text }) => text);
}

it('reports the dead server that stayed in rotation longest, and the leader that waited meanwhile', () => {
  const failover = ['lfF', 'LfD', 'Dfd', 'Dfd', 'Dld', 'dld', 'dLd'];
  expect(findingsOf(failover)).toEqual([
    'ctrl1, down from 0:03, was in rotation until 0:05 (`fall`: 3); ctrl2, leader from 0:04, was out of it until 0:06 (`rise`: 2)',
  ]);
  expect(findingsOf(['Lff', 'Dff', 'Dff', 'dff', 'dlf'])).toEqual([
    'ctrl1, down from 0:02, was in rotation until 0:03 (`fall`: 3)',
  ]);
  expect(findingsOf(failover, [], { through: undefined })).toEqual([]);
  expect(findingsOf(['lfD', 'lfD'])).toEqual([]);
});

it('reports the server that held its clients longest in total after it was marked down', () => {
  const seconds = ['LfF', 'Lff', 'Lff'];
  expect(findingsOf(seconds, [1, 2, 2])).toEqual([
    expect.stringMatching(/^client2 and 1 other stayed connected to ctrl3 for up to 2 s /),
  ]);
  expect(findingsOf(seconds, [0, 2, 1])).toEqual([
    expect.stringMatching(/^client3 stayed connected to ctrl2 for 3 s /),
  ]);
  expect(findingsOf(seconds, [1], { 'balancer.mode': 'http' })).toEqual([]);
});

it('reports checks that cannot find the leader', () => {
  expect(findingsOf([], [], { 'balancer.check': 'tcp' })).toEqual([
    expect.stringContaining('sends clients to followers'),
  ]);
  expect(findingsOf([], [], { 'balancer.check': 'tcp', through: undefined })).toEqual([]);
});

it.each([
  [undefined, 'after 500 ms, and the three round trips of one take up to 600 ms'],
  [150_000, 'after 150 ms, and a round trip takes up to 200 ms'],
])('reports checks that cannot be answered in time with the timeout %s', (timeout, text) => {
  const slow = {
    'profile.network.clientLatency': [1, 100_000],
    'balancer.inter': 500_000,
    'balancer.timeout': timeout,
  };
  expect(findingsOf([], [], slow)).toEqual([`health checks time out ${text}`]);
});
