import { expect, it } from 'vitest';
import { HiddenSecrets } from './hidden-secrets.ts';

const TOKEN = 'tok-4f9Kq2Zx7Lm1Wb8Rt3';
const hidden = new HiddenSecrets([{ name: 'TOKEN', value: TOKEN }]);

it('recognises each packet that begins or ends with three or more characters of a secret that it cuts', () => {
  const lengths = Array.from({ length: TOKEN.length + 1 }, (_, length) => length);
  const expected = lengths.map((length) => length >= 3 && length < TOKEN.length);
  expect(lengths.map((length) => hidden.areIn(`key: ${TOKEN.slice(0, length)}`))).toEqual(expected);
  expect(lengths.map((length) => hidden.areIn(`${TOKEN.slice(TOKEN.length - length)}\r\n`))).toEqual(
    expected,
  );
  expect(hidden.areIn(TOKEN.slice(5, 9))).toBe(true);
});

it('recognises a secret under the mask of a WebSocket frame, wherever the packet begins', () => {
  for (const before of ['', '{', '{"', '{"a']) {
    const masked = Buffer.from(`${before}${TOKEN.slice(3, 13)}`).map(
      (byte, at) => byte ^ [1, 2, 3, 250][at % 4],
    );
    expect(hidden.areIn(Buffer.from(masked).toString('latin1'))).toBe(true);
  }
});
