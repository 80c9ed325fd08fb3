import { expect, it } from 'vitest';
import type { Violation } from '../../checks/property/violation.ts';
import { shrunkTitle } from './shrunk-title.ts';

it('marks a name once, and keeps the name and the summary within the limits of a file', () => {
  const title = (name: string, message: string) =>
    shrunkTitle(name, 7, { property: 'p', message } as Violation);
  expect(title('a-b-shrunk', 'x\n y')).toEqual({ name: 'a-b-shrunk', summary: 'p as in a-b, seed 7: x y' });
  const { name, summary } = title(`${'a'.repeat(51)}--b`, 'x'.repeat(400));
  expect(name).toBe(`${'a'.repeat(51)}-shrunk`);
  expect(summary).toHaveLength(300);
});
