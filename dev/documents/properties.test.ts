import { describe, expect, it } from 'vitest';
import { propertiesDocument } from '../../scenarios/testing/properties-document.ts';

describe('docs/reference/properties.md', () => {
  it("matches the properties' own descriptions (npx vitest run dev/documents -u)", async () => {
    await expect(propertiesDocument()).toMatchFileSnapshot('../../docs/reference/properties.md');
  });
});
