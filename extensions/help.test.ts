import { expect, it } from 'vitest';
import { readArguments } from '../cli/testing/read-arguments.ts';

it("lists the extensions' commands among those of the centre", async () => {
  const reading = readArguments(['--help'], { version: '1.2.3', colours: false });
  await expect(reading.kind === 'help' ? reading.text : '').toMatchFileSnapshot('../cli/golden/help.txt');
});
