import { connect, sensitiveHeaders } from 'node:http2';
import { Duplex } from 'node:stream';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { FRAME, FrameReader, PREFACE, encodeFrame } from './frames.ts';
import { HeaderDecoder } from './header-decoder.ts';

type Headers = Record<string, string>;

/** Returns the header blocks that the real Node sends for these requests to a peer with a table of this size. */
function blocksOfNode(requests: readonly Headers[], tableBytes: number): Promise<Buffer[]> {
  return new Promise((resolve, reject) => {
    const reader = new FrameReader();
    const blocks: Buffer[] = [];
    const peer = new Duplex({
      read: () => undefined,
      write(chunk: Buffer, _encoding, done) {
        const bytes = chunk.subarray(chunk.indexOf(PREFACE) === 0 ? PREFACE.length : 0);
        for (const { type, payload } of reader.read(bytes, Infinity) ?? [])
          if (type === FRAME.headers) blocks.push(payload);
        done();
        if (blocks.length < requests.length) return;
        setImmediate(() => session.destroy());
        resolve(blocks);
      },
    });
    const session = connect('http://peer', { createConnection: () => peer }).on('error', reject);
    const payload = Buffer.from([0, 1, 0, 0, tableBytes >> 8, tableBytes & 0xff]);
    peer.push(encodeFrame({ type: FRAME.settings, flags: 0, stream: 0, payload }));
    session.once('remoteSettings', () => {
      for (const headers of requests) session.request({ ...headers, [sensitiveHeaders]: ['secret'] });
    });
  });
}

const NAMES =
  `accept-charset accept-encoding accept-language accept-ranges accept access-control-allow-origin age allow
  cache-control content-disposition content-encoding content-language content-location content-range content-type date
  etag expect expires from if-match if-modified-since if-none-match if-range if-unmodified-since last-modified link
  location max-forwards proxy-authenticate range referer refresh retry-after server set-cookie strict-transport-security
  user-agent vary via www-authenticate grpc-status secret`.split(/\s+/);

// A rare character has a long code, so Node compresses it only among many frequent ones.
const rare = fc.integer({ min: 0x21, max: 0xff }).filter((code) => code !== 0x7f);
const value = fc.oneof(
  fc.constantFrom('gzip, deflate', 'a', 'application/grpc', 'x'.repeat(200)),
  fc.array(rare, { maxLength: 6 }).map((codes) => `${String.fromCharCode(...codes)}${'e'.repeat(60)}`),
);
const request = fc.dictionary(fc.constantFrom(...NAMES), value, { maxKeys: 6 });

it('decodes the compressed headers of the real Node, while its dynamic table fills and shrinks', async () => {
  const requests = fc.array(request, { minLength: 1, maxLength: 30, size: 'max' });
  const property = fc.property(requests, fc.constantFrom(0, 300, 4096), async (sent, tableBytes) => {
    const decoder = new HeaderDecoder();
    const decoded = (await blocksOfNode(sent, tableBytes)).map((block) => decoder.decode(block) ?? []);
    const pseudo = { ':method': 'GET', ':authority': 'peer:80', ':scheme': 'http', ':path': '/' };
    expect(
      decoded.map((fields) => Object.fromEntries(fields.map((each) => [each.name, each.value]))),
    ).toEqual(sent.map((headers) => ({ ...pseudo, ...headers })));
    for (const { name, isSensitive } of decoded.flat()) expect(isSensitive).toBe(name === 'secret');
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});

it.each([
  ['the index 0', '80'],
  ['an index beyond the tables', 'be'],
  ['an entry that a smaller table has evicted', '400161016220be'],
  ['an entry that is one byte larger than the table', '3f024001610162be'],
  ['a string that is cut off', '0001610362'],
  ['an integer that is too large', `ff${'ff'.repeat(200)}00`],
  ['padding with a 0', '0001618118'],
  ['padding of a whole byte', '000161821fff'],
])('rejects %s', (_, hex) => {
  expect(new HeaderDecoder().decode(Buffer.from(hex, 'hex'))).toBeNull();
});

it('keeps an entry that fills the table exactly', () => {
  const field = { name: 'a', value: 'b', isSensitive: false };
  expect(new HeaderDecoder().decode(Buffer.from('3f034001610162be', 'hex'))).toEqual([field, field]);
});

it('reads arbitrary bytes without throwing', async () => {
  const property = fc.property(fc.array(fc.uint8Array()), (blocks) => {
    const decoder = new HeaderDecoder();
    for (const block of blocks) expect(() => decoder.decode(Buffer.from(block))).not.toThrow();
  });
  await fc.assert(property, { seed: 1 });
});
