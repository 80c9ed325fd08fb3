import { expect, it } from 'vitest';
import { assertCommandSupported } from './unsupported-commands.ts';

it('refuses a command by its first words, but lets a client switch snapshots off', () => {
  const check = (command: string) => () => assertCommandSupported('cache', command.split(' '));
  for (const command of ['GET SAVE', 'config set save ']) expect(check(command)).not.toThrow();
  for (const [command, name] of [
    ['debug a b ', 'DEBUG'],
    ['client pause 1', 'CLIENT PAUSE'],
    ['config set save 1', 'CONFIG SET SAVE'],
  ])
    expect(check(command)).toThrow(`cache receives ${name},`);
});
