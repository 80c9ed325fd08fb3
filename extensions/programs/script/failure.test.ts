import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, vi } from 'vitest';
import { buildFailureError } from './failure.ts';

it.each([
  [`run (${resolve('tests/a.test.ts')}:12:34)`, 'tests/a.test.ts:12', 'a.test-12'],
  [`${pathToFileURL('my tests/a.mjs').href}:1:2`, 'my tests/a.mjs:1', 'a-1'],
  ['<anonymous>', 'script:0', 'script-0'],
])('names the trace after the call at %s, and points to it', (frame, place, name) => {
  const calledAt = Object.assign(new Error(), { stack: `Error: here\n    at ${frame}` });
  const trace = { events: [], write: vi.fn() };
  const result = { violation: null, virtualMicros: 25_000 };
  const error = buildFailureError({ error: 'a text' }, {
    seed: 7,
    result,
    trace,
    labels: {},
    calledAt,
  } as never);
  const file = `reports/out/simulate/${name}-seed-7/trace.jsonl`;
  expect(trace.write).toHaveBeenCalledWith(file, { name, place, seed: 7, result });
  expect(error.stack).toBe(
    `Error: a text\n\nseed 7, after 25 ms of virtual time. The last events:\nAll events: ${file}\n    at ${frame}`,
  );
  expect(Object.getOwnPropertyDescriptor(error, 'message')).toMatchObject({
    writable: true,
    configurable: true,
  });
});
