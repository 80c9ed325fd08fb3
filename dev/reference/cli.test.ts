import { expect, it } from 'vitest';
import { cliReference } from './testing/cli-reference.ts';

it('the CLI has an up-to-date reference page; --update regenerates it', async () => {
  await expect(cliReference()).toMatchFileSnapshot('../../docs/reference/cli.md');
});
