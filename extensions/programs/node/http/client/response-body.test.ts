import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { ResponseBody } from './response-body.ts';

function arriving() {
  const calls = new Set<string>();
  return {
    calls,
    body: new ResponseBody({ resume: () => calls.add('resume'), close: () => calls.add('close') }),
  };
}

it.each(['whole', 'discard'] as const)('is full at 64 KiB, until %s() reads it', (read) => {
  const { body, calls } = arriving();
  expect([65_535, 1].map((size) => body.add(Buffer.alloc(size)))).toEqual([true, false]);
  void body[read]();
  expect([...calls]).toEqual(['resume']);
  expect(body.add(Buffer.alloc(1))).toBe(true);
  expect(body.bytes).toBe(65_537);
});

it.each([
  [true, 'a'],
  [false, 'Error: lost'],
])('keeps its first outcome for a later reader (complete: %s)', async (isComplete, outcome) => {
  const { body, calls } = arriving();
  body.add(Buffer.from('a'));
  if (isComplete) body.end();
  for (const message of ['lost', 'aborted']) body.fail(new Error(message));
  expect(await text(body.stream()).catch(String)).toBe(outcome);
  expect(calls).not.toContain('close');
});
