import { expect, it } from 'vitest';
import { EXTENSIONS } from '../extension-list.ts';
import { loadSubcommands } from './subcommands.ts';

it('loads each subcommand by its own name, and no other with it', async () => {
  const { tasks } = await loadSubcommands([], EXTENSIONS);
  for (const name of tasks.keys()) {
    const { loaded } = await loadSubcommands(['--json', name], EXTENSIONS);
    expect(loaded).toMatchObject([{ name }]);
  }
});

it("lists an extension's subcommand after the one that it names, under the same heading", async () => {
  const { tasks } = await loadSubcommands(
    [],
    [{ commands: [{ name: 'new', after: 'replay', load: expect.unreachable }] }],
  );
  const names = [...tasks.keys()];
  expect({ next: names[names.indexOf('replay') + 1], task: tasks.get('new') }).toEqual({
    next: 'new',
    task: 'Examine a failure:',
  });
});
