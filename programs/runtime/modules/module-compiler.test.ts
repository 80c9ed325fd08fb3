import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { moduleCompiler } from './module-compiler.ts';

it('says where a module does not compile that is loaded later', () => {
  const compile = moduleCompiler(transformSync);
  const broken = new SyntaxError('Unexpected ";" (/broken.mjs:2:18)');
  expect(() => compile('/broken.mjs', '// first\nexport const x = ;', [])).toThrow(broken);
});
