import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { cachingLookup } from './name-cache.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

function resolver() {
  const pending: ((error: { code: string } | null, address?: string) => void)[] = [];
  const lookup = cachingLookup((_host, _options, respond) => pending.push(respond as never));
  const find = () =>
    new Promise((found) => lookup('peer', {}, (error, address) => found(error?.code ?? address)));
  return { pending, find };
}

it('attempts share a lookup that is in progress', async () => {
  const { pending, find } = resolver();
  const found = Promise.all([find(), find()]);
  expect(pending).toHaveLength(1);
  pending[0](null, '192.0.2.1');
  expect(await found).toEqual(['192.0.2.1', '192.0.2.1']);
});

it('keeps the last address while the name server is unreachable, until that has another answer', async () => {
  const { pending, find } = resolver();
  const found = [];
  for (const answer of [
    [null, '192.0.2.1'],
    [{ code: 'EAI_AGAIN' }],
    [null, '192.0.2.2'],
    [{ code: 'ENOTFOUND' }],
    [{ code: 'ENOTFOUND' }],
  ] as const) {
    const result = find();
    pending.shift()?.(...answer);
    found.push(await result);
    vi.advanceTimersByTime(1_000);
  }
  expect(found).toEqual(['192.0.2.1', '192.0.2.1', '192.0.2.1', '192.0.2.2', 'ENOTFOUND']);
});
