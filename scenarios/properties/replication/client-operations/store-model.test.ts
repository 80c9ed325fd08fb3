import { expect, it } from 'vitest';
import { partial } from '../../testing/checker-cases.ts';
import { describeOperation, storeModel } from './store-model.ts';
import type { StoreInput, StoreOutput } from './store-model.ts';

const GET = { op: 'get', key: 0 } as const;
const PUT = { op: 'put', key: 0, value: 2 } as const;
const CAS = { op: 'cas', key: 0, expected: null, value: 2 } as const;
const { anything } = storeModel;

// Each row has the states after the operation on null, on 1 and on an unknown value. Undefined means impossible.
it.each<[string, StoreInput, StoreOutput | undefined, unknown[], string]>([
  ['get: found 1', GET, { found: 1, swapped: false }, [undefined, 1, 1], 'observes'],
  ['get: unknown', GET, undefined, [null, 1, anything], 'observes isTotal'],
  ['put 2: found nothing', PUT, { found: null, swapped: false }, [2, undefined, 2], ''],
  ['put 2: unknown', PUT, undefined, [2, 2, 2], 'isTotal overwrites'],
  ['cas nothing→2: found nothing', CAS, { found: null, swapped: true }, [2, undefined, 2], ''],
  ['cas nothing→2: found 1', CAS, { found: 1, swapped: true }, [undefined, undefined, undefined], ''],
  ['cas nothing→2: no, found 1', CAS, { found: 1, swapped: false }, [undefined, 1, 1], 'observes'],
  ['cas nothing→2: unknown', CAS, undefined, [2, 1, 2], 'isTotal'],
])('models "%s"', (text, input, output, states, traits) => {
  expect(describeOperation(input, output)).toBe(text);
  expect([null, 1, anything].map((state) => storeModel.step(partial(state), input, output))).toEqual(states);
  expect(
    (['observes', 'isTotal', 'overwrites'] as const)
      .filter((trait) => storeModel[trait]?.(input, output) === true)
      .join(' '),
  ).toBe(traits);
});
