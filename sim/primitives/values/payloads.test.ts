import { expect, it } from 'vitest';
import { PayloadKinds, kindOfPayload } from './payloads.ts';

it.each([
  [1, 99],
  [120, 120],
])('with %i declared kinds, gives %i kinds their own index', (declared, own) => {
  const all = Array.from({ length: 130 }, (_, at) => `k${at}`);
  const kinds = new PayloadKinds(all.slice(0, declared));
  for (const kind of [...all, ...all]) expect(kinds.of({ kind })).toBe(Math.min(all.indexOf(kind), own));
  expect(kinds.names).toEqual([...all.slice(0, own), 'other']);
});

it.each([null, 'ping', {}, { kind: 1 }])('calls %j a message', (payload) => {
  expect(kindOfPayload(payload)).toBe('message');
});
