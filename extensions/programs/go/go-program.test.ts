import { expect, it } from 'vitest';
import { programsRestart } from '../properties/programs-restart.ts';
import { goProgram } from './go-program.ts';

it.each([
  [1, {}, 'name the folder'],
  ['.', { args: '-v' }, 'args must be'],
  ['.', { args: ['-port', 80] }, 'args must be'],
])('rejects the folder %j with the options %j', (folder, options, message) => {
  expect(() => goProgram(folder as never, options as never)).toThrow(message);
});

it('declares a node that speaks real TLS and must restart, without building it', () => {
  const node = goProgram('./none', { args: ['-v'], state: () => ({}) });
  expect(node).toHaveProperty('hasRealTls', true);
  expect(node.properties?.()).toContain(programsRestart);
});
