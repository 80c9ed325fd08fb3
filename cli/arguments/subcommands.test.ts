import { expect, it } from 'vitest';
import { SUBCOMMAND_NAMES, loadSubcommands } from './subcommands.ts';

it('loads each subcommand by its own name, and no other with it', async () => {
  for (const name of SUBCOMMAND_NAMES)
    expect(await loadSubcommands(['--json', name])).toMatchObject([{ name }]);
});
