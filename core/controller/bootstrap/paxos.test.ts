import { describe, expect, it } from 'vitest';
import { compareBallots, NO_BALLOT } from './bootstrap-state.ts';
import type { Ballot, InitialConfiguration, BootstrapMessage } from './bootstrap-port.ts';
import { addressOf, BootstrapNetwork } from './testing/bootstrap-network.ts';

/** Returns three nodes with a `bootstrapExpect` of three, which know each other and have sent nothing yet. */
function three(bootstrapExpect = 3, nodes = 3): BootstrapNetwork {
  const network = new BootstrapNetwork(nodes, bootstrapExpect);
  for (const { id } of network.nodes) network.start(id);
  return network.introduceAll();
}

function ballotOf(network: BootstrapNetwork, round: number, node: number): Ballot {
  return { round, node, incarnation: network.node(node).incarnation };
}

function charterOf(
  network: BootstrapNetwork,
  proposer: number,
  nodes: readonly number[],
): InitialConfiguration {
  const initialMembers = nodes.map((node) => {
    return { node, incarnation: network.node(node).incarnation, address: addressOf(node) };
  });
  return { cluster: network.node(proposer).incarnation, founders: initialMembers };
}

/** Delivers a handcrafted message from node `from` to node 1, and returns node 1's response. */
function leaderReport(
  network: BootstrapNetwork,
  from: number,
  message: BootstrapMessage,
): BootstrapMessage[] {
  network.inFlight = [{ from, to: 1, message, due: 0 }];
  network.deliver(0).syncAll();
  return network.inFlight.map((response) => response.message);
}

function prepare(network: BootstrapNetwork, round: number, from: number): BootstrapMessage {
  const ballot = ballotOf(network, round, from);
  return { kind: 'founding-prepare', to: network.node(1).incarnation, deployment: 'test', expect: 3, ballot };
}

function accept(network: BootstrapNetwork, round: number, from: number): BootstrapMessage {
  const ballot = ballotOf(network, round, from);
  const initialConfig = charterOf(network, from, [0, 1, 2]);
  const to = network.node(1).incarnation;
  return { kind: 'founding-accept', to, deployment: 'test', expect: 3, ballot, charter: initialConfig };
}

describe('a Paxos ballot', () => {
  it('is unique to its proposer, and is ordered by round first', () => {
    const ballots: readonly Ballot[] = [
      NO_BALLOT,
      { round: 1, node: 0, incarnation: 9 },
      { round: 1, node: 1, incarnation: 4 },
      { round: 1, node: 1, incarnation: 5 },
      { round: 2, node: 0, incarnation: 1 },
    ];
    ballots.forEach((a, i) => {
      ballots.forEach((b, j) => {
        expect(Math.sign(compareBallots(a, b))).toBe(Math.sign(i - j));
      });
    });
  });
});

describe('an acceptor', () => {
  it('responds only after its promise is durable', () => {
    const network = three();
    network.inFlight = [{ from: 0, to: 1, message: prepare(network, 1, 0), due: 0 }];
    network.deliver(0);
    expect(network.inFlight).toEqual([]);
    network.sync(1);
    expect(network.node(1).disk.bootstrap?.promised).toEqual(ballotOf(network, 1, 0));
    expect(network.inFlight.map(({ message }) => message.kind)).toEqual(['founding-promise']);
  });

  it('replaces its promise only with a promise for a higher ballot', () => {
    const network = three();
    expect(leaderReport(network, 2, prepare(network, 2, 2))).toMatchObject([{ kind: 'founding-promise' }]);
    const refused = { kind: 'founding-outbid', promised: ballotOf(network, 2, 2) };
    expect(leaderReport(network, 0, prepare(network, 2, 0))).toMatchObject([refused]);
    expect(leaderReport(network, 0, accept(network, 1, 0))).toMatchObject([refused]);
    expect(leaderReport(network, 0, prepare(network, 3, 0))).toMatchObject([{ kind: 'founding-promise' }]);
  });

  it('reports its accepted proposal in every later promise', () => {
    const network = three();
    expect(leaderReport(network, 0, accept(network, 1, 0))).toMatchObject([{ kind: 'founding-accepted' }]);
    const accepted = { ballot: ballotOf(network, 1, 0), charter: charterOf(network, 0, [0, 1, 2]) };
    expect(leaderReport(network, 2, prepare(network, 2, 2))).toMatchObject([
      { kind: 'founding-promise', accepted },
    ]);
  });

  it('keeps its promise over a crash', () => {
    const network = three();
    leaderReport(network, 2, prepare(network, 2, 2));
    network.crash(1).start(1);
    expect(leaderReport(network, 0, prepare(network, 1, 0))).toMatchObject([{ kind: 'founding-outbid' }]);
  });

  it('ignores messages addressed to another incarnation', () => {
    const network = three();
    const message = prepare(network, 1, 0);
    network.wipe(1).start(1);
    expect(leaderReport(network, 0, message)).toEqual([]);
  });

  it.each([
    ['reserved for a join', (network: BootstrapNetwork) => (network.node(1).reserved = true)],
    ['a member of a cluster', (network: BootstrapNetwork) => (network.node(1).cluster = 77)],
    [
      'in reach of a cluster',
      (network: BootstrapNetwork) => {
        network.node(2).cluster = 77;
        network.introduce(1, 2);
      },
    ],
  ])('takes no part in a bootstrap while it is %s', (_, bar) => {
    const network = three();
    bar(network);
    expect(leaderReport(network, 0, prepare(network, 1, 0))).toEqual([]);
    expect(leaderReport(network, 0, accept(network, 1, 0))).toEqual([]);
    expect(network.node(1).disk.bootstrap).toBe(null);
  });

  it.each([{ deployment: 'other' }, { expect: 2 }])(
    'does not bootstrap with a node that has other settings: %o',
    (strange) => {
      const network = three();
      const message = { ...prepare(network, 1, 0), ...strange };
      expect(leaderReport(network, 0, message as BootstrapMessage)).toEqual([]);
      expect(network.notes).toEqual([
        { kind: 'founding-mismatch', from: 0, deployment: 'test', expect: 3, ...strange },
      ]);
    },
  );
});

describe('a proposer', () => {
  it('never uses a ballot twice, whenever it crashes', () => {
    const network = three();
    network.fire(0).sync(0);
    const first = network.inFlight[0]?.message;
    network.crash(0).start(0).introduceAll();
    network.inFlight = [];
    network.fire(0).sync(0);
    const second = network.inFlight[0]?.message;
    expect(first).toMatchObject({ kind: 'founding-prepare', ballot: { round: 1 } });
    expect(second).toMatchObject({ kind: 'founding-prepare', ballot: { round: 2 } });
  });

  it('proposes the nodes that promised as the initial members', () => {
    const network = three(2, 3);
    network.fire(0).sync(0);
    network.inFlight = network.inFlight.filter(({ to }) => to === 2);
    network.deliverAll();
    expect(network.checker.chosenConfigurations()).toEqual([charterOf(network, 0, [0, 2])]);
  });

  it('counts a node only once towards a quorum, even if the node promises again with a new disk', () => {
    const network = three();
    network.fire(0).sync(0);
    network.inFlight = network.inFlight.filter(({ to }) => to === 1);
    network.deliver(0).sync(1).deliver(0);
    expect(network.node(0).state?.attempt?.promised.map(({ node }) => node)).toEqual([0, 1]);
    network.wipe(1).start(1).introduce(0, 1).introduce(1, 0);
    network.fire(0);
    network.inFlight = network.inFlight.filter(({ to }) => to === 1);
    network.deliver(0).sync(1).deliver(0).syncAll();
    const { incarnation } = network.node(1);
    expect(network.node(0).state?.attempt).toMatchObject({
      promised: [{ node: 0 }, { node: 1, incarnation }],
      proposal: null,
    });
  });

  it('does not count an acceptance of an earlier ballot towards its current one', () => {
    const network = three();
    network.fire(0).sync(0);
    while (network.node(0).state?.attempt?.proposal === null) network.syncAll().deliver(0);
    network.syncAll();
    const stale = network.inFlight.filter(({ message }) => message.kind === 'founding-accept');
    const earlier = ballotOf(network, 1, 0);
    expect(stale.length).toBe(2);
    network.inFlight = [];
    const outbid = { kind: 'founding-outbid', ballot: earlier, promised: ballotOf(network, 4, 2) } as const;
    network.inFlight = [{ from: 2, to: 0, message: outbid, due: 0 }];
    network.deliver(0).fire(0);
    while (network.node(0).state?.attempt?.proposal === null) network.syncAll().deliver(0);
    network.syncAll();
    for (const from of [1, 2]) {
      const { incarnation } = network.node(from);
      const message = { kind: 'founding-accepted', ballot: earlier, incarnation } as const;
      network.inFlight = [{ from, to: 0, message, due: 0 }];
      network.deliver(0);
    }
    expect(network.node(0).state?.attempt).toMatchObject({ ballot: { round: 5 }, accepted: [0] });
  });

  it('resends the same ballot to unresponsive nodes, and starts a new ballot only after a rejection', () => {
    const network = three();
    network.fire(0).sync(0);
    network.inFlight = network.inFlight.filter(({ to }) => to === 1);
    network.deliver(0).sync(1).deliver(0);
    network.fire(0);
    expect(network.inFlight).toMatchObject([
      { to: 2, message: { kind: 'founding-prepare', ballot: { round: 1 } } },
    ]);
  });

  it('backs off up to a maximum delay while there is no progress, and never gives up', () => {
    const network = three();
    const waits = [];
    for (let i = 0; i < 8; i += 1) {
      network.inFlight = [];
      waits.push(network.fire(0).syncAll().node(0).state?.backoff);
    }
    // Jitter may triple a delay, which then equals the maximum that the settings allow.
    const third = Math.floor(8_000_000 / 3);
    expect(waits).toEqual([1_000_000, 2_000_000, third, third, third, third, third, third]);
    expect(network.deliverAll().checker.chosenConfigurations().length).toBe(1);
  });

  it('never bootstraps with fewer than bootstrapExpect nodes, however long it waits', () => {
    const network = new BootstrapNetwork(2, 3).start(0).start(1).introduceAll();
    expect(network.advance(3600 * 1_000_000, 0, () => network.node(0).disk.incarnation !== 0)).toBe(false);
  });

  it('never bootstraps automatically when bootstrapExpect is 0', () => {
    const network = new BootstrapNetwork(3, 0).start(0).start(1).start(2).introduceAll();
    expect(network.node(0).timerDue).toBe(Infinity);
    expect(network.advance(3600 * 1_000_000, 0, () => network.node(0).disk.incarnation !== 0)).toBe(false);
  });
});
