import { describe, expect, it } from 'vitest';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { FakeWorld } from '../../properties/testing/fake-world.ts';
import { configure, follower, preparedDisk, voters, withEntries } from '../../properties/testing/builders.ts';
import { raftCluster } from './system.ts';
import type { ClusterLayout } from './system.ts';
import { createWorld } from '../../../sim/index.ts';
import { BALANCER_PROFILES } from '../balancer/balancer-settings.ts';
import { prepare } from '../../system/prepare.ts';
import { CALM_RUN } from '../../testing/fake-cluster.ts';
import { asClient, asController } from './types.ts';

const system = raftCluster({
  voters: 3,
  spares: 1,
  clients: 0,
  options: DEFAULTS.raft,
  client: { attemptTimeout: 1, backoff: [1, 1], patience: 1, maxQueue: 1 },
});

/** Members 0 and 1 have the removal of member 2 in their logs. It may or may not be committed at member 0. */
function world(committed: boolean): FakeWorld {
  const view = new FakeWorld(4);
  const removal = configure(1, voters(3).slice(0, 2), [{ id: 2, incarnation: 3 }]);
  for (let node = 0; node < 3; node += 1) {
    const image = node < 2 ? withEntries(preparedDisk(node), removal) : preparedDisk(node);
    const state = follower(node, image, 0);
    view.node(node).durable = image;
    view.node(node).state = node === 0 && committed ? { ...state, commit: 2 } : state;
  }
  return view;
}

describe('the role symbol @removed', () => {
  it('matches a member whose removal is committed, whether or not it is running or knows it', () => {
    expect(system.resolve('@removed', world(true))).toEqual([2]);
    const down = world(true);
    down.node(2).state = undefined;
    expect(system.resolve('@removed', down)).toEqual([2]);
  });

  it('matches a member that knows of its removal, even if no other node is running', () => {
    const view = world(false);
    view.node(0).state = undefined;
    view.node(1).state = undefined;
    view.node(2).durable = { ...preparedDisk(2), removed: true };
    expect(system.resolve('@removed', view)).toEqual([2]);
  });

  it('matches no node while the removal is uncommitted, or once the disk has been replaced', () => {
    expect(system.resolve('@removed', world(false))).toEqual([]);
    const wiped = world(true);
    wiped.node(2).durable = { ...preparedDisk(2), incarnation: 77 };
    expect(system.resolve('@removed', wiped)).toEqual([]);
    wiped.node(2).durable = undefined;
    expect(system.resolve('@removed', wiped)).toEqual([]);
  });
});

describe('the nodes of a cluster', () => {
  const balancer = { ...BALANCER_PROFILES.fast, mode: 'tcp' } as const;
  const discovery = { seeds: [[2]], services: ['dns', 'registry', 'dns'] } as const;

  /** Starts three controllers, a spare and two clients. */
  function started(layout: Partial<ClusterLayout>) {
    const controller = { ...DEFAULTS.controller, preferredLeaders: 2 };
    const cluster = raftCluster({
      voters: 3,
      spares: 1,
      clients: 2,
      options: DEFAULTS.raft,
      client: CALM_RUN.clientSettings,
      controller,
      ...layout,
    });
    const plan = { faults: [{ at: 0, fault: { kind: 'start', node: 'ctrl4' } }], requests: [] } as const;
    const running = createWorld({ ...prepare(CALM_RUN), system: cluster, plan, properties: [] });
    while (running.view.now < 100_000 && running.step());
    const states = cluster.nodes.map((_, node) => running.view.state(node));
    return {
      names: cluster.nodes
        .filter(({ autostart }) => autostart)
        .map(({ name }) => name)
        .join(' '),
      settings: states.flatMap((state) => asController(state)?.fixed.settings ?? []),
      servers: states.flatMap((state) => asClient(state)?.fixed.servers.join('') ?? []),
    };
  }

  it('find their seeds, the services and the balancer at their indices', () => {
    const { names, settings, servers } = started({
      balancer,
      discovery,
      through: 'balancer',
      outsiders: ['foreign'],
    });
    expect(names).toBe('ctrl1 ctrl2 ctrl3 client1 client2 operator balancer dns1 registry1 dns2 foreign');
    expect(settings.map((each) => each.discovery.seeds.join(''))).toEqual(['2', '023', '013', '012']);
    expect(settings[0]?.discovery.services).toEqual([8, 9, 10]);
    expect(started({ discovery }).settings[0]?.discovery.services).toEqual([7, 8, 9]);
    expect(servers).toEqual(['7', '7', '0123']);
    for (const layout of [{ balancer }, { through: 'balancer' } as const])
      expect(started(layout).servers).toEqual(['0123', '0123', '0123']);
    expect(started({ staggered: true }).names).toBe('client1 client2 operator');
  });

  it('prefer the last voters as leaders, unless they have settings of their own', () => {
    const { settings } = started({
      learners: [3],
      perNode: [{ node: 2, options: { maxInflight: 3 }, preferredLeader: false }],
    });
    expect(settings).toMatchObject([
      { preferredLeader: false, joinAs: 'voter', raft: DEFAULTS.raft },
      { preferredLeader: true },
      { preferredLeader: false, raft: { maxInflight: 3 } },
      { preferredLeader: false, joinAs: 'learner' },
    ]);
  });
});
