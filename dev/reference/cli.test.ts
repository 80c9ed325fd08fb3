import { expect, it } from 'vitest';
import { cliReference } from './testing/cli-reference.ts';

it('the command has a current reference; --update renews it', async () => {
  await expect(cliReference()).toMatchFileSnapshot('../../docs/cli.md');
});
