import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT, block } from './testing/readme.ts';

it('the manual shows a script that is identical to a test in examples/', () => {
  const example = readFileSync(join(ROOT, 'examples/lock-service/lock.slow.test.ts'), 'utf8');
  expect(block('lock.test.ts')).toBe(example);
});

it.each(['store.ts', 'keys.ts', 'recover.ts'])(
  'the manual shows a service that is identical to an example: %s',
  (file) => {
    expect(block(file)).toBe(readFileSync(join(ROOT, 'examples/key-value', file), 'utf8'));
  },
);
