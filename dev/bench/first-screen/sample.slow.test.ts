import { expect, it } from 'vitest';
import { expectWholeScreen } from './testing/shrunk-screen.ts';

it('the first screen of a shrunk failure has every item of its scenario, in at most 40 lines', () => {
  expect(expectWholeScreen(['--system', 'examples/account.ts', '--seeds', '1..50'])).toBeGreaterThan(1);
});
