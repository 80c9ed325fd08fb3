import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT, block, example, pages, transcript } from './testing/readme.ts';

it('the manual shows a script that is identical to a test in examples/', () => {
  expect(block('lock.test.ts')).toBe(example('lock-service/lock.slow.test.ts'));
});

it('the manual shows a property that is identical to an example', () => {
  expect(block('leader-online.ts')).toBe(example('leader-online.ts'));
});

it('the manual shows excerpts that their files contain', () => {
  const excerpts = [...pages.matchAll(/<!-- excerpt: (\S+) -->\n\n```\w+\n([^]*?)```/g)];
  expect(excerpts).not.toEqual([]);
  for (const [, file = '', text = ''] of excerpts) {
    const whole = readFileSync(join(ROOT, file), 'utf8');
    for (const part of text.split(/^ *\/\/ …\n/m)) expect(whole).toContain(part);
  }
});

// extensions/check/finding-kinds.long.test.ts compares the guide's transcript with the command's output.
it("the README's race table is the beginning of the guide's transcript", () => {
  const table = transcript('race of the shop');
  expect(table).toHaveLength(3);
  expect(transcript('check of the shop').slice(0, table.length)).toEqual(table);
});
