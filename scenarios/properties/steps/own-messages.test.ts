import { expect, it } from 'vitest';
import { partial } from '../testing/checker-cases.ts';
import { ownMessages } from './own-messages.ts';

const refusal = (to: number, tag: number) => ({ to, message: { kind: 'refused', tag } });
const HELLO = { to: 1, message: { kind: 'hello' } };
const FORWARDED = { tag: 4096, request: { tag: 5 } };

it.each([
  ['omits the response to a forwarded request that has ended', [], [HELLO, refusal(7, 5)], [HELLO]],
  ['keeps the refusal of another request', [], [refusal(8, 6), refusal(7, 5)], [refusal(8, 6)]],
  [
    'keeps the refusal of another client with the same tag',
    [],
    [refusal(8, 5), refusal(7, 5)],
    [refusal(8, 5)],
  ],
  ['keeps a refusal while the forwarded request is pending', [FORWARDED], [refusal(8, 5)], [refusal(8, 5)]],
])('%s', (_name, pending, sent, expected) => {
  const step = { was: { forwarded: { pending: [FORWARDED] } }, is: { forwarded: { pending } }, sent };
  expect(ownMessages(partial(step))).toEqual(expected);
});
