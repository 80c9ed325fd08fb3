import { expect, it } from 'vitest';
import { digestOfPayload, digestOfText } from '../../../../sim/index.ts';
import { digestOfSegment } from './digest.ts';

const END = { connection: '1-2', to: 'client' };
const ACK = { ...END, received: 100, room: 65_536 };

it.each([
  { kind: 'syn', connection: '1-2', port: 80 },
  { kind: 'datagram', connection: 'udp', port: 9, sender: 10, data: 'a' },
  ...['syn-ack', 'rst', 'keep-alive'].map((kind) => ({ kind, ...END })),
  { kind: 'ack', ...ACK },
  { kind: 'data', ...ACK, at: 0, data: 'a' },
])('hashes a $kind segment as its fields, joined by spaces', (segment) => {
  expect(digestOfSegment(segment)).toBe(digestOfText(Object.values(segment).join(' ')));
});

it('hashes a FIN as a segment with empty data', () => {
  expect(digestOfSegment({ kind: 'fin', ...ACK, at: 7 })).toBe(digestOfText('fin 1-2 client 100 65536 7 '));
});

it.each([null, 'ack', { kind: 'ack' }, END])('hashes %j as any other payload', (payload) => {
  expect(digestOfSegment(payload)).toBe(digestOfPayload(payload));
});
