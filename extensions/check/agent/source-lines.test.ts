import { mkdtempDisposableSync, realpathSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { SourceLines } from './source-lines.ts';

it('names a source with a letter outside ASCII, which a source map has as a URL', () => {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'lockstep-lines-'));
  const folder = realpathSync(temporary.path);
  const file = join(folder, 'built.cjs');
  const map = { version: 3, sources: ['b%C3%BCcher.ts'], names: [], mappings: 'AAAA' };
  writeFileSync(`${file}.map`, JSON.stringify(map));
  writeFileSync(file, 'exports.count = () => 1;\n//# sourceMappingURL=built.cjs.map\n');
  createRequire(import.meta.url)(file);
  const lines = new SourceLines((url) => url.endsWith('built.cjs'));
  expect(lines.lineAt({ file, line: 1, column: 1 })).toBe(join(folder, 'bücher.ts:1'));
});
