import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SECOND, streams } from '../../../../sim/index.ts';
import type { Micros, Stream } from '../../../../sim/index.ts';
import { TimerQueue } from '../../runtime/timer-queue.ts';
import { Connection } from './connection.ts';
import type { FailureCode, ConnectionUser } from './transport.ts';
import type { ConnectionHost } from './connection-host.ts';
import { LINUX_ACK_DELAY } from './delayed-ack.ts';
import type { Segment, Side } from './segment.ts';

/** The two ends of a connection, joined by a network that loses, duplicates and reorders segments. */
class Wire {
  now: Micros = 0;
  readonly timers = new TimerQueue();
  readonly ends: Record<Side, Connection>;
  /** The percentage of segments that are lost. */
  loss = 0;
  private readonly random: Stream;

  constructor(seed: number, ackDelay?: Micros) {
    this.random = streams(seed).stream('wire');
    this.ends = { client: this.end('client', ackDelay), server: this.end('server', ackDelay) };
  }

  run(until: Micros): void {
    for (let timer = this.timers.take(until); timer !== null; timer = this.timers.take(until)) {
      this.now = Math.max(this.now, timer.due);
      timer.callback?.();
      this.ends.client.settle();
      this.ends.server.settle();
    }
    this.now = until;
  }

  private end(side: Side, ackDelay?: Micros): Connection {
    const link: ConnectionHost = {
      now: 0,
      ackDelay,
      after: (delay, callback) => this.timers.add(this.now + delay, callback),
      send: (_to, segment) => this.carry(side, segment),
      random: (most) => this.random.int(0, most),
      isOwn: () => false,
      settleLater() {},
      forget() {},
    };
    Object.defineProperty(link, 'now', { get: () => this.now });
    return new Connection(link, { id: 'c', side, peer: 0, port: 80, sender: 40_000 });
  }

  private carry(from: Side, segment: Segment): void {
    for (let copies = this.random.chance(0.1) ? 2 : 1; copies > 0; copies -= 1) {
      if (this.random.int(0, 99) < this.loss) continue;
      this.timers.add(this.now + this.random.int(1, 50_000), () => {
        if (segment.kind === 'syn') this.carry('server', { kind: 'syn-ack', connection: 'c', to: 'client' });
        else if (segment.kind !== 'datagram')
          this.ends[from === 'client' ? 'server' : 'client'].handleSegment(segment);
      });
    }
  }
}

/** Reads all incoming data, or pauses after each chunk until it is resumed. */
class Listener implements ConnectionUser {
  text = '';
  reads = 0;
  hasEnded = false;
  failure: FailureCode | null = null;
  isSlow = false;
  connected(): void {}
  drained(): void {}
  hasRef(): boolean {
    return true;
  }
  received(data: Buffer): boolean {
    this.text += data.toString('latin1');
    this.reads += 1;
    return !this.isSlow;
  }
  ended(): void {
    this.hasEnded = true;
  }
  failed(code: FailureCode): void {
    this.failure = code;
  }
}

describe('a connection', () => {
  it('delivers written data completely and in order, however bad the network is', async () => {
    const writes = fc.array(fc.string({ unit: fc.constantFrom('a', 'b', '\xff', '\n'), maxLength: 40_000 }), {
      maxLength: 6,
    });
    await fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 0, max: 30 }), writes, writes, (seed, loss, up, down) => {
        const wire = new Wire(seed, seed % 2 === 0 ? LINUX_ACK_DELAY : undefined);
        wire.loss = loss;
        const [client, server] = [new Listener(), new Listener()];
        wire.ends.client.use(client);
        wire.ends.server.use(server);
        wire.ends.client.open();
        for (const text of up) wire.ends.client.write(Buffer.from(text, 'latin1'));
        for (const text of down) wire.ends.server.write(Buffer.from(text, 'latin1'));
        wire.ends.client.end();
        wire.ends.server.end();
        wire.run(1_000 * SECOND);
        expect(client.failure).toBeNull();
        expect(server.failure).toBeNull();
        expect(server.text === up.join('') && client.text === down.join('')).toBe(true);
        expect(client.hasEnded).toBe(true);
        expect(server.hasEnded).toBe(true);
        expect(wire.ends.client.isDone).toBe(true);
        expect(wire.ends.server.isDone).toBe(true);
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  it("delivers a server's greeting although the last segment of the handshake is lost", () => {
    const wire = new Wire(1);
    const client = new Listener();
    wire.ends.client.use(client);
    wire.ends.server.awaitHandshake();
    wire.loss = 100;
    wire.ends.client.handleSegment({ kind: 'syn-ack', connection: 'c', to: 'client' });
    wire.ends.client.settle();
    wire.loss = 0;
    wire.ends.server.write('220 ready');
    wire.run(SECOND / 2);
    expect(client.text).toBe('');
    wire.run(2 * SECOND);
    expect(client.text).toBe('220 ready');
  });

  it("sends no more events to a user that has closed it, not even the peer's close", () => {
    const wire = new Wire(1);
    const client = new Listener();
    wire.ends.client.use(client);
    wire.ends.server.use(new Listener());
    wire.ends.client.open();
    wire.run(SECOND);
    wire.ends.client.close();
    wire.ends.server.end();
    wire.run(20 * SECOND);
    expect(wire.ends.client.isDone).toBe(true);
    expect(client.hasEnded).toBe(false);
    expect(client.failure).toBeNull();
  });

  it('sends no more than the reader has room for', () => {
    const wire = new Wire(1);
    const server = new Listener();
    server.isSlow = true;
    wire.ends.server.use(server);
    wire.ends.client.use(new Listener());
    wire.ends.client.open();
    wire.run(SECOND);
    const chunk = Buffer.alloc(10_000, 'x');
    let written = 0;
    while (wire.ends.client.write(chunk)) written += 1;
    expect(written).toBeLessThan(10);
    wire.run(20 * SECOND);
    expect(server.reads).toBe(1);
    for (let at = 21; at < 200; at += 1) {
      wire.ends.server.resume();
      wire.run(at * SECOND);
    }
    expect(server.text.length).toBe(10_000 * (written + 1));
  });

  it('waits as long as the peer does not read, and then continues immediately', () => {
    const wire = new Wire(1);
    const [client, server] = [new Listener(), new Listener()];
    server.isSlow = true;
    wire.ends.server.use(server);
    wire.ends.client.use(client);
    wire.ends.client.open();
    wire.ends.client.write(Buffer.alloc(5e6));
    wire.run(7200 * SECOND);
    expect(wire.ends.client.queued).toBeGreaterThan(500_000);
    server.isSlow = false;
    wire.ends.server.resume();
    wire.ends.server.settle();
    wire.run(7210 * SECOND);
    expect(client.failure).toBeNull();
    expect(server.text).toHaveLength(5e6);
  });

  it('regains its former speed once a cut network is restored', () => {
    const wire = new Wire(1);
    const server = new Listener();
    wire.ends.server.use(server);
    wire.ends.client.use(new Listener());
    wire.ends.client.open();
    wire.run(SECOND);
    /** Writes a line while the network is cut, and returns how long delivery then takes. */
    const delay = (cut: Micros): Micros => {
      const expected = server.text.length + 2;
      const since = wire.now + cut;
      wire.loss = 100;
      wire.ends.client.write('x\n');
      wire.run(since);
      wire.loss = 0;
      while (server.text.length < expected) wire.run(wire.now + SECOND / 100);
      return wire.now - since;
    };
    expect(delay(20 * SECOND)).toBeGreaterThan(5 * SECOND);
    for (let time = 0; time < 5; time += 1) {
      wire.run(wire.now + SECOND);
      expect(delay(SECOND / 10)).toBeLessThan(SECOND / 2);
    }
  });

  it('sends an early tail loss probe if several segments are in flight', () => {
    const wire = new Wire(1);
    const server = new Listener();
    wire.ends.server.use(server);
    wire.ends.client.use(new Listener());
    wire.ends.client.open();
    wire.run(SECOND);
    const { client } = wire.ends;
    const before = wire.now;
    wire.loss = 100;
    client.write('lost');
    wire.loss = 0;
    for (const text of ['a', 'b', 'c']) client.write(text);
    while (!server.text.endsWith('lostabc')) wire.run(wire.now + 1_000);
    expect(wire.now - before).toBeLessThan(200_000);
  });

  it('times out after minutes without a response', () => {
    const wire = new Wire(1);
    const client = new Listener();
    wire.ends.client.use(client);
    wire.loss = 100;
    wire.ends.client.open();
    wire.run(100 * SECOND);
    expect(client.failure).toBeNull();
    wire.run(200 * SECOND);
    expect(client.failure).toBe('ETIMEDOUT');
  });

  it('distinguishes a refused connection from a broken one', () => {
    for (const [opened, code] of [
      [false, 'ECONNREFUSED'],
      [true, 'ECONNRESET'],
    ] as const) {
      const wire = new Wire(1);
      const client = new Listener();
      wire.ends.client.use(client);
      if (opened) {
        wire.ends.client.open();
        wire.run(SECOND);
      }
      wire.ends.client.handleSegment({ kind: 'rst', connection: 'c', to: 'client' });
      expect(client.failure).toBe(code);
    }
  });
});
