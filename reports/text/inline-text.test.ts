import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { wrapped } from '../terminal/columns.ts';

it('no wrapped text has a line break, or a line that starts a command of a CI service', async () => {
  const part = fc.constantFrom('word', ' ', '  ', '\n', '\r\n', '\r', '::error::x', '##[group]');
  await fc.assert(
    fc.property(fc.array(part, { maxLength: 12 }), fc.integer({ min: 1, max: 20 }), (parts, width) => {
      for (const line of wrapped(parts.join(''), width)) expect(line).not.toMatch(/[\n\r]|^\s*(::|##)/);
    }),
    { seed: 1, numRuns: 500 },
  );
});
