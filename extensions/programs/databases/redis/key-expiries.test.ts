import { expect, it, vi } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { KeyExpiries } from './key-expiries.ts';

it('reads the expiring keys once after each request, and assumes an expiry while they are unknown', async () => {
  const keys = new KeyExpiries();
  const evaluate = vi
    .fn()
    .mockRejectedValueOnce(new Error('forbidden'))
    .mockResolvedValueOnce('')
    .mockResolvedValue('{"b":1e18,"a":2,"c":1}');
  for (let requests = 0; requests < 3; requests += 1) {
    await keys.refreshIfWanted(0, evaluate);
    expect(evaluate).toHaveBeenCalledTimes(requests);
    expect(keys.list(5)).toEqual([{ kind: 'timeout', label: 'an expiry', due: 5 + SECOND }]);
    await keys.refreshIfWanted(7, evaluate);
  }
  expect(keys.list(9).map(({ label, due }) => [label, due])).toEqual([
    ['the key "a"', 2007],
    ['the key "b"', 7 + 31_536_000 * SECOND],
    ['the key "c"', 1007],
  ]);
});
