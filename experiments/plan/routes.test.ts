import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { Routes } from './routes.ts';

it('names one route for all random tokens, whatever punctuation they have', () => {
  const names = Array.from({ length: 200 }, (_, seed) => {
    const token = createHash('sha384').update(String(seed)).digest('base64').replaceAll('/', '!');
    const request = { method: 'POST', path: `/key/${token}/forms`, headers: {}, body: '' };
    return new Routes().of({ request, before: {} });
  });
  expect([...new Set(names)]).toEqual(['POST /key/:id/forms']);
});
