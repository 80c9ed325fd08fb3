import { describe, expect, it } from 'vitest';
import { isUndecided } from './index.ts';
import { BootstrapNetwork } from './testing/bootstrap-network.ts';

/** Node 0 knows the chosen configuration, but all its announcements of it were lost. */
function untold(nodes = 3, bootstrapExpect = 3): BootstrapNetwork {
  const network = new BootstrapNetwork(nodes, bootstrapExpect);
  for (const { id } of network.nodes) network.start(id);
  network.introduceAll().fire(0);
  while (network.node(0).state?.durable.decided === null) network.syncAll().deliver(0);
  network.syncAll();
  network.inFlight = [];
  return network;
}

describe('the chosen initial configuration', () => {
  it('is resent to the initial members until they acknowledge it', () => {
    const network = untold();
    network.fire(0);
    network.inFlight = network.inFlight.filter(({ to }) => to === 1);
    network.deliverAll();
    expect(network.node(1).disk.cluster).toBe(network.node(0).cluster);
    network.fire(0);
    expect(network.inFlight.map(({ to }) => to)).toEqual([2]);
    network.deliverAll();
    expect(network.node(0).disk.bootstrap?.untold).toEqual([]);
    network.fire(0);
    expect(network.inFlight).toEqual([]);
    expect(network.node(0).timerDue).toBe(Infinity);
  });

  it('is acknowledged only when it is durable', () => {
    const network = untold();
    network.fire(0);
    network.deliver(network.inFlight.findIndex(({ to }) => to === 1));
    expect(network.inFlight.filter(({ from }) => from === 1)).toEqual([]);
    network.crash(1).start(1);
    expect(network.node(1).disk.bootstrap?.decided).toBe(null);
    network.fire(0).deliver(network.inFlight.findIndex(({ to }) => to === 1));
    network.syncAll();
    expect(network.inFlight.filter(({ from }) => from === 1).length).toBe(1);
    expect(network.node(1).disk.bootstrap?.decided).not.toBe(null);
  });

  it('is announced again from disk after a crash', () => {
    const network = untold();
    network.crash(0).start(0);
    expect(network.inFlight.map(({ to, message }) => [to, message.kind])).toEqual([
      [1, 'founding-chosen'],
      [2, 'founding-chosen'],
    ]);
  });

  it('is applied at the restart if the node crashed before it had initialized its Raft state', () => {
    const network = new BootstrapNetwork(1, 1).start(0).fire(0);
    while ((network.node(0).disk.bootstrap?.decided ?? null) === null) network.sync(0);
    network.crash(0);
    expect(network.node(0).disk.cluster).toBe(0);
    network.start(0).syncAll();
    expect(network.node(0).disk.cluster).toBe(network.node(0).incarnation);
    expect(network.checker.initialized.size).toBe(1);
  });

  it('is not resent forever to an initial member whose disk was lost', () => {
    const network = untold();
    network.wipe(1).start(1).fire(0).deliverAll();
    expect(network.node(0).disk.bootstrap?.untold).toEqual([]);
    expect(network.node(1).cluster).toBe(0);
  });

  it('is sent to an initial member that appears uninitialized', () => {
    const network = untold();
    network.introduce(0, 2).deliverAll();
    expect(network.node(2).disk.cluster).toBe(network.node(0).cluster);
  });

  it('is sent to an uninitialized node that has promised, which may then join and pass it on', () => {
    const network = untold(3, 2);
    const initialConfig = network.node(0).disk.bootstrap?.decided;
    const promised = network.node(2);
    expect(promised.state !== null && isUndecided(promised.state)).toBe(true);
    network.introduce(2, 0).introduce(0, 2).deliverAll();
    expect(promised.state !== null && isUndecided(promised.state)).toBe(false);
    expect(promised.joined).toEqual([initialConfig]);
    promised.cluster = network.node(0).cluster;
    network.wipe(1).start(1).introduce(2, 1).deliverAll();
    expect(network.node(1).joined).toEqual([initialConfig]);
  });

  it('is sent in response to a node that still proposes, which then joins the cluster if it is not an initial member', () => {
    const network = untold(3, 2);
    network.fire(2).syncAll();
    network.inFlight = network.inFlight.filter(({ to }) => to === 0);
    network.deliverAll();
    const initialConfig = network.node(0).disk.bootstrap?.decided;
    expect(initialConfig?.founders.map(({ node }) => node)).toEqual([0, 1]);
    expect(network.node(2).joined).toEqual([initialConfig]);
    expect(network.node(2).cluster).toBe(0);
    network.node(2).joined = [];
    network.crash(2).start(2);
    expect(network.node(2).joined).toEqual([initialConfig]);
  });

  it('is not adopted by a member of another cluster, which logs the conflict', () => {
    const network = untold();
    network.node(1).cluster = 77;
    network.fire(0).deliverAll();
    expect(network.node(1).cluster).toBe(77);
    expect(network.notes).toContainEqual({
      kind: 'founding-conflict',
      known: 77,
      told: network.node(0).cluster,
    });
  });
});
