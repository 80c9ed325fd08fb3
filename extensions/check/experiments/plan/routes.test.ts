import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { Routes, isRandomToken } from './routes.ts';

it('recognizes random tokens, whatever punctuation they have', () => {
  const tokens = Array.from({ length: 200 }, (_, seed) =>
    createHash('sha384').update(String(seed)).digest('base64').replaceAll('/', '!'),
  );
  expect(tokens.filter((token) => !isRandomToken(token))).toEqual([]);
});

it('keeps such a token in the guessed name, which stored ids contain', () => {
  const request = { method: 'POST', path: '/key/Qp7w$xK2!mZr9TbL4nVd/forms', headers: {}, body: '' };
  expect(new Routes().of({ request, before: {} })).toBe(`POST ${request.path}`);
});
