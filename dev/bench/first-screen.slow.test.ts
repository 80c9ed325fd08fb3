import { expect, it } from 'vitest';
import { shrunkScreen } from './testing/shrunk-screen.ts';

it('the first screen of a shrunk failure has every item of its scenario, in at most 40 lines', () => {
  const { text, lines, itemsInFile, itemsShown } = shrunkScreen(
    '--system',
    'examples/account.ts',
    '--seeds',
    '1..50',
  );
  expect(itemsInFile, text).toBeGreaterThan(1);
  expect(itemsShown, text).toBe(itemsInFile);
  expect(lines, text).toBeLessThanOrEqual(40);
});
