import type nodeHttp2 from 'node:http2';
import { Duplex } from 'node:stream';
import { expect, it } from 'vitest';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';
import { createBuiltinRequire } from '../modules.ts';
import { ACK, END_HEADERS, FRAME, FrameReader, PREFACE, encodeFrame } from './protocol/frames.ts';
import type { Frame } from './protocol/frames.ts';

const frame = (type: number, flags: number, stream: number, hex = '') =>
  encodeFrame({ type, flags, stream, payload: Buffer.from(hex, 'hex') });
const request = (stream: number) => frame(FRAME.headers, END_HEADERS, stream, '828684');
const SETTINGS_ACK = frame(FRAME.settings, ACK, 0);
const http2 = () => createBuiltinRequire()('http2') as typeof nodeHttp2;
const serverOn = (peer: Duplex, options = {}) => http2().performServerHandshake(peer, options);
const clientOn = (peer: Duplex, options = {}) =>
  http2().connect('http://a', { ...options, createConnection: () => peer });

/** A session's transport, whose other end is the test. */
class Peer extends Duplex {
  private readonly frames: Frame[] = [];

  override _read(): void {}

  override _write(bytes: Buffer, _encoding: string, done: () => void): void {
    this.frames.push(
      ...(new FrameReader().read(bytes.subarray(bytes.includes(PREFACE) ? PREFACE.length : 0), 16_384) ?? []),
    );
    done();
  }

  /** Sends each chunk in turn. Returns the new streams, resets and GOAWAY frames of the session, with their codes. */
  async send(world: ScriptWorld, ...chunks: Buffer[]): Promise<string> {
    for (const chunk of chunks) this.push(chunk);
    await world.sleep(5);
    return this.frames
      .splice(0)
      .flatMap(({ type, stream, payload }) => {
        if (type === FRAME.headers) return `headers ${stream}`;
        if (type === FRAME.reset) return `reset ${stream}: ${payload.at(-1)}`;
        return type === FRAME.goaway ? `goaway: ${payload.at(-1)}` : [];
      })
      .join(', ');
  }
}

it.each([
  ['another preface', 1, [PREFACE.subarray(0, 3), Buffer.from('NT')]],
  ['a short ping', 6, [PREFACE.subarray(0, 3), PREFACE.subarray(3), frame(FRAME.ping, 0, 0, '00')]],
  ['a frame beyond the limit', 6, [PREFACE, frame(FRAME.data, 0, 1, '00'.repeat(16_385))]],
  ['a window beyond 31 bits', 3, [PREFACE, frame(FRAME.windowUpdate, 0, 0, '7fffffff')]],
  ['invalid headers', 9, [PREFACE, frame(FRAME.headers, END_HEADERS, 1, '80'), request(3)]],
])('ends at %s with the error code %i of RFC 9113', async (_name, code, chunks) => {
  await simulate(1, async (world) => {
    const peer = new Peer();
    const events: unknown[] = [];
    const session = serverOn(peer);
    for (const name of ['error', 'stream']) session.on(name, (value) => events.push(value));
    expect(await peer.send(world, ...chunks)).toBe(`goaway: ${code}`);
    expect(events).toMatchObject([{ code: 'ERR_HTTP2_ERROR', errno: code === 1 ? -903 : -505 }]);
  });
});

it('refuses streams beyond its limit, ignores those after its GOAWAY, and does not reopen a closed one', () =>
  simulate(1, async (world) => {
    const peer = new Peer();
    const ids: number[] = [];
    const session = serverOn(peer, { settings: { maxConcurrentStreams: 2 } });
    session.on('stream', ({ id }: { id: number }) => ids.push(id));
    expect(await peer.send(world, PREFACE, SETTINGS_ACK, ...[1, 3, 5].map(request))).toBe('reset 5: 7');
    const late = [frame(FRAME.data, 0, 3, '00'), frame(FRAME.windowUpdate, 0, 3, '00000001'), request(3)];
    expect(await peer.send(world, frame(FRAME.reset, 0, 3, '00000008'), ...late)).toBe('');
    expect(await peer.send(world, frame(FRAME.goaway, 0, 0, '00'.repeat(8)))).toBe('goaway: 0');
    expect(await peer.send(world, request(7))).toBe('');
    expect(ids).toEqual([1, 3]);
    expect(session.destroyed).toBe(false);
  }));

it('queues requests until the settings of the server allow them, also while it closes', () =>
  simulate(1, async (world) => {
    const peer = new Peer();
    const session = clientOn(peer, { peerMaxConcurrentStreams: 0 });
    const cancelled = session.request({ ':method': 'POST' });
    session.request([':method', 'POST']).end('a');
    cancelled.close(8);
    session.close();
    expect(await peer.send(world)).toBe('goaway: 0');
    expect(cancelled.destroyed).toBe(true);
    expect(await peer.send(world, frame(FRAME.settings, 0, 0))).toBe('headers 3');
    expect(session.state).toMatchObject({ remoteWindowSize: 65_534 });
  }));

it('reports the round trips of pings and settings in milliseconds', () =>
  simulate(1, async (world) => {
    const peer = new Peer();
    const session = clientOn(peer);
    const times: unknown[] = [];
    const ping = () =>
      session.ping((error: NodeJS.ErrnoException | null, ms: number) => times.push(error?.code ?? ms));
    await peer.send(world, SETTINGS_ACK);
    session.settings({}, (_error, _settings, ms) => times.push(ms));
    expect(ping()).toBe(true);
    await world.sleep(30);
    await peer.send(world, SETTINGS_ACK, frame(FRAME.ping, ACK, 0, '00'.repeat(8)));
    session.close();
    expect(ping()).toBeFalsy();
    await world.sleep(1);
    expect(times).toEqual([30, 30, 'ERR_HTTP2_PING_CANCEL']);
  }));

it('keeps a complete response readable when the connection of a closing session ends', () =>
  simulate(1, async (world) => {
    const peer = new Peer();
    const session = clientOn(peer);
    const stream = session.request();
    session.close();
    await peer.send(world);
    await peer.send(world, frame(FRAME.headers, END_HEADERS, 1, '88'), frame(FRAME.data, 1, 1, '61'));
    await peer.destroy().send(world);
    expect(stream.destroyed).toBe(false);
    expect(String(stream.read())).toBe('a');
  }));

it('fails if its socket closes while it connects', () =>
  simulate(1, async (world) => {
    const peer = Object.assign(new Peer(), { connecting: true });
    const errors: unknown[] = [];
    clientOn(peer).on('error', (error) => errors.push(error));
    await peer.destroy().send(world);
    expect(errors).toMatchObject([{ code: 'ERR_SOCKET_CLOSED' }]);
  }));
