import { EventEmitter } from 'node:events';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ConnectionGate, HANDSHAKE_MS } from './connection-gate.ts';

const CAPACITY = { anonymous: 3, client: 2, operator: 1, peer: 1 };

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

class MockSocket extends EventEmitter {
  readonly remoteAddress: string;
  readonly remotePort: number;
  isOpen = true;

  constructor(remoteAddress: string, remotePort: number) {
    super();
    this.remoteAddress = remoteAddress;
    this.remotePort = remotePort;
  }

  destroy() {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.emit('close');
  }
}

function listener() {
  const server = new EventEmitter();
  const reasons: string[] = [];
  const lines: string[] = [];
  const events = {
    refused: (reason: string) => reasons.push(reason),
    log: (line: string) => lines.push(line),
  };
  const gate = new ConnectionGate(server, events, CAPACITY);
  let port = 0;
  const connect = (address: string) => {
    const socket = new MockSocket(address, ++port);
    server.emit('connection', socket);
    return socket;
  };
  return { gate, connect, reasons, lines };
}

it('makes room by closing the oldest connection of the address that has the most', () => {
  const { connect, reasons } = listener();
  const sockets = ['balancer', 'stranger', 'stranger', 'stranger', 'operator'].map(connect);
  expect(sockets.map(({ isOpen }) => isOpen)).toEqual([true, false, false, true, true]);
  expect(reasons).toEqual(['capacity', 'capacity']);
});

it('closes an anonymous connection at the deadline of its phase, and leaves an admitted one open', () => {
  const { gate, connect, reasons } = listener();
  const sockets = ['silent', 'idle', 'client'].map(connect);
  gate.limit(sockets[1], 100);
  gate.admit(sockets[2], 'client');
  vi.advanceTimersByTime(100);
  expect(sockets.map(({ isOpen }) => isOpen)).toEqual([true, false, true]);
  vi.advanceTimersByTime(HANDSHAKE_MS);
  expect(sockets.map(({ isOpen }) => isOpen)).toEqual([false, false, true]);
  expect(reasons).toEqual(['timeout', 'timeout']);
});

it('logs the first refusal at once, and the following ones as a summary', () => {
  const { gate, connect, lines } = listener();
  for (let count = 0; count < 100; count += 1) connect('10.0.0.9');
  expect(lines).toEqual(['closed a connection from 10.0.0.9: the listener is full']);
  vi.advanceTimersByTime(10_000);
  expect(lines).toContain('closed 96 more connections, the last from 10.0.0.9: the listener is full');
  gate.closeAll();
  expect(vi.getTimerCount()).toBe(0);
});

it('gives each kind of caller exactly its capacity, after any sequence of events', async () => {
  const action = fc.constantFrom('connect', 'connect', 'close', 'anonymous', 'client', 'operator', 'wait');
  await fc.assert(
    fc.property(fc.array(fc.tuple(action, fc.nat(5)), { maxLength: 80, size: 'max' }), (steps) => {
      const { gate, connect } = listener();
      const kinds = new Map<MockSocket, string>();
      const open = () => [...kinds.keys()].filter(({ isOpen }) => isOpen);
      const count = (kind: string) => open().filter((each) => kinds.get(each) === kind).length;
      for (const [step, choice] of steps) {
        const socket = open().at(choice % open().length);
        if (step === 'connect' || socket === undefined) {
          const added = connect(`host${choice}`);
          kinds.set(added, 'anonymous');
          expect(added.isOpen).toBe(true);
        } else if (step === 'close') {
          socket.destroy();
        } else if (step === 'wait') {
          const admitted = open().filter((each) => kinds.get(each) !== 'anonymous');
          vi.advanceTimersByTime(HANDSHAKE_MS);
          expect(open()).toEqual(admitted);
        } else if (step === 'anonymous') {
          gate.limit(socket, 100);
          kinds.set(socket, step);
        } else {
          const hasRoom = kinds.get(socket) === step || count(step) < CAPACITY[step];
          expect(gate.admit(socket, step)).toBe(hasRoom);
          if (hasRoom) kinds.set(socket, step);
        }
        expect(count('anonymous')).toBeLessThanOrEqual(CAPACITY.anonymous);
      }
      gate.closeAll();
    }),
    { seed: 1, numRuns: 100 },
  );
});
