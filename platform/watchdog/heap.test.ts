import { expect, it } from 'vitest';
import { heapCapacity } from './heap.ts';

const MB = 2 ** 20;

it.each([
  [[], 448],
  [['--max-old-space-size=256'], 256],
  [['--enable-source-maps --max_old_space_size=300'], 300],
  [['--max-old-space-size=300', '--max-old-space-size=256'], 256],
  [['--max-old-space-size=0'], 448],
  [['--max-old-space-size=4096'], 448],
])(
  'with the Node options %j and a heap limit of 448 MB, the capacity for long-lived objects is %d MB',
  (options, expected) => {
    expect(heapCapacity(options, 448 * MB)).toBe(expected * MB);
  },
);
