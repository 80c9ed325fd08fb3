import { expect, it } from 'vitest';
import { looksLikeRefusal } from './refusals.ts';

it.each([
  false,
  'busy',
  'NOT_LEADER',
  { kind: 'refused' },
  { ok: false },
  { error: 'full' },
  { result: false },
  { status: 200, body: { success: false } },
])('%j looks like a refusal', (response) => {
  expect(looksLikeRefusal(response)).toBe(true);
});

it.each([
  true,
  0,
  null,
  undefined,
  'done',
  'no errors',
  { error: null },
  { ok: true },
  { isLocked: false },
  { status: 200, body: [] },
])('%j does not', (response) => {
  expect(looksLikeRefusal(response)).toBe(false);
});
