import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import { sourceMapper } from './source-lines.ts';

it.each([
  ['onTimer2', 'onTimer'],
  ['Store3.put', 'Store.put'],
  ['crc32', 'crc32'],
])('names the function %s of a bundle %s, as its source does', (name, expected) => {
  const folder = temporaryProject({ 'a.ts': 'function onTimer() {}\nfunction crc32() {}\nclass Store {}\n' });
  const location = { name, path: join(folder, 'a.ts'), position: { file: 'a.ts', line: 1 } };

  expect(sourceMapper(() => [location], folder)('frame')?.inFunction).toBe(expected);
});
