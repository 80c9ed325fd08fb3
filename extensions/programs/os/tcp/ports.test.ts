import { expect, it } from 'vitest';
import type { Kernel } from '../../runtime/kernel.ts';
import { ManualClock } from '../../testing/manual-clock.ts';
import type { Connection } from './connection.ts';
import { Ports } from './ports.ts';
import type { Segment } from './segment.ts';

const [SELF, PEER] = [0, 1];
const SHARED = { host: '::', isShared: true };
const ignore = (): void => {};
const syn = (connection: string, port = 80): Segment => ({ kind: 'syn', connection, port, sender: 1 });
const datagram = (port: number): Segment => ({
  kind: 'datagram',
  connection: 'udp',
  port,
  sender: 1,
  data: '',
});

/** Returns the ports of two programs of one node. Their kernel logs what it sends, and draws the given numbers. */
function machine(...draws: number[]) {
  const clock = new ManualClock();
  const notes: unknown[] = [];
  const usedParts: object = Object.assign(clock, {
    self: SELF,
    incarnation: 28_230,
    nodes: ['own', 'peer'],
    out: { nodes: [], peer: () => ({ isPoweredOff: true }) },
    host: {
      has: (node: number) => node === SELF,
      listenerOn: ignore,
      all: new Map(),
      programs: new Map(),
      servers: new Set(),
      silentConnections: new Set(),
      lastHeardAt: [],
    },
    random: { int: () => draws.shift() ?? 1, pick: ([first]: unknown[]) => first },
    note: (note: unknown) => notes.push(note),
    send: (_to: number, segment: Segment) =>
      clock.log('to' in segment ? `${segment.kind} to ${segment.to}` : segment.kind),
  });
  const kernel = usedParts as Kernel;
  const [main, child] = [new Ports(kernel), new Ports(kernel)];
  Object.assign(kernel, { ports: main });
  child.join(main);
  return { clock, kernel, notes, main, child };
}

function connected(ports: Ports, node: number): Connection {
  const connection = ports.connect(node, 7);
  ports.handleSegment(node, { kind: 'syn-ack', connection: connection.id, to: 'client' });
  return connection;
}

it.each(['listen', 'listenForDatagrams'] as const)(
  '%s refuses a port that the node uses, and draws a free one for 0',
  (listen) => {
    const { main, child } = machine(80, 81);
    expect({
      ofMain: main[listen](80, ignore),
      usedPort: child[listen](80, ignore),
      freePort: child[listen](0, ignore),
    }).toEqual({ ofMain: 80, usedPort: null, freePort: 81 });
    expect(main.isTaken(81)).toBe(listen === 'listen');
    expect(main.isTaken(81, 'udp')).toBe(listen !== 'listen');
  },
);

it('shares a port only between different programs that all ask for it', () => {
  const { main, child } = machine();
  expect({ unshared: main.listen(80, ignore), sharedByChild: child.listen(80, ignore, SHARED) }).toEqual({
    unshared: 80,
    sharedByChild: null,
  });
  expect({
    first: main.listen(81, ignore, SHARED),
    bySameProgram: main.listen(81, ignore, SHARED),
    withoutSharing: child.listen(81, ignore),
  }).toEqual({ first: 81, bySameProgram: null, withoutSharing: null });
  expect(child.listen(81, ignore, SHARED)).toBe(81);
});

it('hands new connections to the programs in turn, and other segments to their owner', () => {
  const { main, child } = machine();
  for (const each of [main, child]) each.listen(80, ignore, SHARED);
  child.listenForDatagrams(53, ignore);
  const segments: Segment[] = [
    ...['a', 'a', 'b', 'c', 'd', 'e'].map((id) => syn(id)),
    { kind: 'rst', connection: 'b', to: 'server' },
    datagram(53),
    syn('f', 53),
  ];
  const receivers = segments.map((segment) => {
    const receiver = main.receiverOf(segment);
    receiver?.handleSegment(PEER, segment);
    return [main, child, undefined].indexOf(receiver);
  });
  expect(receivers).toEqual([0, 0, 1, 0, 1, 0, 1, 1, 2]);
});

it.each<[Segment, boolean, string]>([
  [syn('a'), false, 'syn-ack to client'],
  [syn('a', 53), false, 'rst to client'],
  [datagram(53), true, ''],
  [datagram(80), false, ''],
  [{ kind: 'keep-alive', connection: 'a', to: 'server' }, false, 'rst to client'],
  [{ kind: 'keep-alive', connection: 'a', to: 'client' }, false, 'rst to server'],
  [{ kind: 'rst', connection: 'a', to: 'client' }, false, ''],
])('handles %j without a connection', (segment, isHandled, sent) => {
  const { main, clock } = machine();
  main.listen(80, ignore);
  main.listenForDatagrams(53, ignore);
  expect(main.handleSegment(PEER, segment)).toBe(isHandled);
  expect(clock.run()).toBe(sent);
});

it('ignores a late SYN of a broken connection, also after a restart', () => {
  const { main, kernel, clock } = machine();
  const restarted = new Ports(kernel);
  for (const each of [main, restarted]) each.listen(80, ignore);
  main.handleSegment(PEER, syn('a'));
  expect(clock.run(1000)).toBe('syn-ack to client, syn-ack to client@1000');
  main.handleSegment(PEER, { kind: 'rst', connection: 'a', to: 'server' });
  restarted.inherit(main);
  for (const each of [main, restarted]) each.handleSegment(PEER, syn('a'));
  expect(clock.run(9000)).toBe('');
});

it.each([
  [1, 2],
  [0, 512],
])('with a backlog of %i accepts %i connections at each instant', (backlog, count) => {
  const { main, clock } = machine();
  main.listen(80, ignore);
  main.setBacklog(80, backlog);
  for (const instant of ['a', 'b']) {
    for (let at = 0; at <= count; at += 1) main.handleSegment(PEER, syn(`${instant}${at}`));
    expect(clock.run(1).split(',')).toHaveLength(count);
  }
});

it('reports the activity of any program of the node', () => {
  const { main, child } = machine();
  const steps = [
    ignore,
    () => child.listen(80, ignore),
    () => Object.assign(child, { queuesConnections: true }).handleSegment(PEER, syn('a')),
    () => Object.assign(child, { queuesConnections: false }).handleSegment(PEER, syn('b')),
    () => child.connect(SELF, 80),
    () => [child.connect(PEER, 80), child.connect(SELF, 80)],
  ];
  for (const [at, step] of steps.entries()) {
    step();
    expect(main.activity).toEqual({
      hasListened: at >= 1,
      hasAccepted: at >= 3,
      hasConnected: at >= 4,
      hasLeftMachine: at >= 5,
    });
  }
});

it('wraps around at the last ephemeral port', () => {
  const { main } = machine();
  expect([undefined, undefined, 5].map((own) => main.connect(PEER, 80, undefined, own).sender)).toEqual([
    60_999, 32_768, 5,
  ]);
});

it('keeps the program alive by its referenced ports and connections', () => {
  const { main } = machine();
  const state = () => ({
    ports: main.openPorts,
    connections: main.openConnections,
    keepsAlive: main.keepsProgramAlive,
  });
  for (const port of ['/socket', 80]) {
    main.listen(port, ignore);
    main.setPortRef(port, false);
  }
  main.connect(PEER, 7);
  expect(main.first).toBe(80);
  expect(state()).toEqual({ ports: 0, connections: 0, keepsAlive: false });
  main.handleSegment(PEER, syn('a'));
  expect(state()).toEqual({ ports: 0, connections: 1, keepsAlive: true });
  expect(main.hasCachedKeepAlive).toBe(true);
  main.setPortRef(80, true);
  expect(state()).toEqual({ ports: 1, connections: 1, keepsAlive: true });
  main.closeAll();
  expect(main.first).toBeNull();
  expect(state()).toEqual({ ports: 0, connections: 0, keepsAlive: false });
});

it('keeps a neighbour in the ARP cache for 35 s', () => {
  const { main, clock } = machine();
  expect(main.isUnresolved(PEER)).toBe(true);
  main.handleSegment(PEER, datagram(1));
  expect([34_999, 1].map((ms) => [clock.run(ms), main.isUnresolved(PEER)])).toEqual([
    ['', false],
    ['', true],
  ]);
});

it('is backing off if any established connection is', () => {
  const { main, child, clock } = machine();
  connected(main, PEER);
  connected(child, PEER).write('a');
  expect(main.isBackingOff).toBe(false);
  clock.run(400);
  expect(main.isBackingOff).toBe(true);
});

it('resets only an established connection to another machine', () => {
  const { main } = machine();
  main.connect(PEER, 7);
  const local = connected(main, SELF);
  main.resetOne();
  connected(main, PEER);
  main.resetOne();
  expect(main.established.map(({ id }) => id)).toEqual([local.id]);
});

it('silences a connection that it has opened, then one that it has accepted, then the next that sends data', () => {
  const { main, kernel, clock, notes } = machine();
  main.listen(80, ignore);
  main.handleSegment(PEER, syn('a'));
  main.handleSegment(PEER, { kind: 'ack', connection: 'a', to: 'server', received: 0, room: 1 });
  const [local, opened] = [connected(main, SELF), connected(main, PEER)];
  for (let times = 0; times < 3; times += 1) main.blackholes.silenceOne(kernel);
  const [spared, next] = [connected(main, PEER), connected(main, PEER)];
  local.write('a');
  main.settle();
  clock.run();
  for (const each of [opened, next, spared]) each.write('a');
  expect(clock.run()).toBe('data to server');
  const outgoing = { kind: 'blackhole', client: SELF, server: PEER, address: 'peer:7' };
  expect(notes).toEqual([
    { ...outgoing, connection: opened.id },
    { kind: 'blackhole', client: PEER, server: SELF, address: 'own:80', connection: 'a' },
    { ...outgoing, connection: next.id },
  ]);
});
