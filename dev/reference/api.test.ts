import { describe, expect, it } from 'vitest';
import { ENTRY_POINTS, apiReference, exportsOf, introductionOf } from './testing/api-reference.ts';
import { commentOf } from './testing/declarations.ts';

describe.each(ENTRY_POINTS)('$specifier', (entry) => {
  it('has an up-to-date reference page; --update regenerates it', async () => {
    await expect(apiReference(entry)).toMatchFileSnapshot(`../../docs/reference/${entry.page}`);
  });

  it('has a doc comment for every export', () => {
    const bare = exportsOf(entry).filter(({ declarations }) =>
      declarations.some((each) => commentOf(each) === ''),
    );
    expect(bare.map(({ name }) => name)).toEqual([]);
  });

  it('has an example that imports it', () => {
    expect(introductionOf(entry)).toContain(`from '${entry.specifier}';`);
  });
});
