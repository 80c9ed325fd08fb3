import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { traceLine } from '../../sim/index.ts';
import type { TraceEvent } from '../../sim/index.ts';
import { withheldLike } from '../../sim/runs/trace/withheld-bytes.ts';
import { ByteWithholder } from './byte-withholder.ts';
import { maskJson, unmaskJson, useSecretsOf } from './secrets.ts';

type Event = TraceEvent & { message: { data: string }; effects: { message: object }[] };

const SECRET = 'Zq7x-K2m';

beforeEach(() => {
  vi.stubEnv('SHOP_TOKEN', SECRET);
  useSecretsOf(import.meta.dirname);
});

afterEach(() => {
  vi.unstubAllEnvs();
  useSecretsOf(process.cwd());
});

/** The event that sends a text in two segments, and the two that deliver them. */
function eventsOf(text: string, cut: number) {
  const segments = [text.slice(0, cut), text.slice(cut)].map((data, at) => ({
    kind: 'data',
    connection: 'ann:1',
    to: 'server',
    at: at * cut,
    data,
  }));
  return [
    { n: 1, t: 0, e: 'timer', effects: segments.map((message) => ({ send: 'shop', message })) },
    ...segments.map((message, at) => ({ n: 2 + at, t: 1, e: 'deliver', message })),
  ];
}

function stored(events: readonly object[]) {
  const bytes = new ByteWithholder(() => 'a request');
  return events.map((event) => JSON.parse(maskJson(bytes.line(traceLine(event)))) as Event);
}

it('keeps only the size and the description of binary data', () => {
  const [sent, first, last] = stored(eventsOf(`POST\r\n\r\n${gzipSync(SECRET).toString('latin1')}`, 4));
  expect(first.message).toMatchObject({ data: '', withheld: { size: 4 } });
  expect(last.message).toMatchObject({ data: '', withheld: { size: 32, text: 'a request' } });
  expect(sent.effects.map(({ message }) => message)).toEqual([first.message, last.message]);
});

it('withholds binary data that is dropped on arrival', () => {
  const [sent, delivery] = eventsOf(gzipSync(SECRET).toString('latin1'), 20);
  const [, drop] = stored([sent, { n: 2, t: 1, e: 'drop', dropped: (delivery as Event).message }]);
  expect(drop['dropped']).toMatchObject({ data: '', withheld: { size: 20 } });
});

it('leaves no character of a secret that lies across two segments', () => {
  const text = `key: ${SECRET}\r\n`;
  for (let cut = 1; cut < text.length; cut += 1) {
    const [, first, last] = stored(eventsOf(text, cut));
    const isAcross = cut > 5 && cut < 5 + SECRET.length;
    expect(first.message.data + last.message.data).toBe(isAcross ? '' : 'key: ((secret:SHOP_TOKEN))\r\n');
  }
});

it('withholds a segment that cuts a secret, although the rest is sent later', () => {
  const [sent] = stored(eventsOf(`key: ${SECRET.slice(0, 3)}`, 2));
  expect(JSON.stringify(sent)).not.toContain(SECRET.slice(0, 3));
});

it.each([10, 30, 40])(
  'withholds all that a client sends after a WebSocket handshake that is cut at %i',
  (cut) => {
    const handshake = 'GET / HTTP/1.1\r\nSec-WebSocket-Key: a2V5\r\n\r\n';
    const packet = (at: number, data: string) => ({
      effects: [{ message: { kind: 'data', connection: 'ann:1', to: 'server', at, data } }],
    });
    // The key 1, 1, 1, 1 leaves the secret's first characters readable.
    const events = [
      packet(0, handshake.slice(0, cut)),
      packet(cut, handshake.slice(cut)),
      packet(99, '[p6y,J'),
    ];
    expect(stored(events)[2].effects[0].message).toMatchObject({ data: '', withheld: { text: '6 bytes' } });
  },
);

it('replaces the part of a secret in a list of bytes', () => {
  const json = JSON.stringify({ chunk: [...Buffer.from(`key: ${SECRET.slice(0, 3)}`)] });
  expect(maskJson(json)).not.toContain('90,113');
  expect(unmaskJson(maskJson(json))).toBe(json);
});

it('lets a replay compare the size of withheld data', () => {
  const events = eventsOf('\0\0\0\0', 2);
  const recorded = stored(events);
  expect(events.map((event, at) => withheldLike(event, recorded[at]))).toEqual(recorded);
  expect(withheldLike(eventsOf('\0\0\0\0\0', 2)[2], recorded[2])).not.toEqual(recorded[2]);
});
