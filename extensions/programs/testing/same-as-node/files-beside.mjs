// A program reads the files of its project, and loads modules whose names it has found there.
import { existsSync, readFileSync, readdirSync, writeFileSync, unlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { registry } from './beside/registry.mjs';

const require = createRequire(import.meta.url);
const folder = new URL('./beside/', import.meta.url);
console.log(
  readFileSync(new URL('greeting.txt', folder), 'utf8').trim(),
  require('./beside/about.json').version,
);
console.log(readdirSync(folder).join(' '), existsSync(join(import.meta.dirname, 'beside', 'none.txt')));
process.loadEnvFile(new URL('colours.env', folder));
console.log(process.env.COLOUR);

for (const name of readdirSync(new URL('plugins', folder))) {
  const loaded = await import(new URL(`plugins/${name}`, folder));
  console.log(name, loaded.name, JSON.stringify(loaded.about));
  try {
    loaded.default();
  } catch (error) {
    const [message, ...frames] = error.stack.split('\n');
    console.log(message, /(\w+) \(file:.*\/(.*):\d+\)/.exec(frames[0])?.slice(1).join(' '));
  }
}
console.log(registry);
console.log(
  require('./beside/plugins/second.cjs') === require(fileURLToPath(new URL('plugins/second.cjs', folder))),
);
const codes = ['./beside/none.js', 'esbuild/lib/none.js', 'commander/lib/command'].map((name) => {
  try {
    return typeof require(name);
  } catch ({ code }) {
    return code;
  }
});
console.log(
  codes,
  require.resolve('commander').slice(-31),
  await import('./none.mjs').catch(({ code }) => code),
);
const written = join(tmpdir(), 'same-as-node.cjs');
writeFileSync(written, 'module.exports = [typeof require, module.id === __filename];');
console.log(require(written));
unlinkSync(written);
