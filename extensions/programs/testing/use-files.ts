import { once } from 'node:events';
import { createReadStream, createWriteStream, readFile as readLater } from 'node:fs';
import fs from 'node:fs';
import { appendFile, mkdir, open, readFile, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';

/** The program's observations, for its test. */
export const seen: Record<string, unknown> = {};

/** Runs a call, and returns the fields of its error that programs commonly check. */
async function problem(call: () => unknown): Promise<unknown> {
  try {
    await call();
    return 'none';
  } catch (error) {
    const { message, code, errno, syscall, path } = error as NodeJS.ErrnoException;
    return { message, code, errno, syscall, path };
  }
}

async function main(): Promise<void> {
  seen['config'] = fs.readFileSync('config.json', 'utf8');
  seen['beside'] = await readFile(new URL('./data/words.txt', import.meta.url), 'utf8');

  await mkdir('a/b/c', { recursive: true });
  await writeFile('a/one.txt', 'one');
  await appendFile('a/one.txt', ' two');
  await rename('a/one.txt', 'a/b/two.txt');
  seen['moved'] = await promisify(readLater)('a/b/two.txt', 'utf8');
  seen['names'] = await readdir('a', { recursive: true });
  const [first] = await readdir('a/b', { withFileTypes: true });
  seen['entry'] = [first?.name, first?.isDirectory(), first?.isFile()];

  const file = await open('numbers', 'w+');
  await file.write('0123456789');
  await file.write('x', 3);
  await file.truncate(8);
  const { bytesRead, buffer } = await file.read(Buffer.alloc(10), 0, 10, 2);
  seen['part'] = buffer.toString('latin1', 0, bytesRead);
  const { size, mode } = await file.stat();
  seen['stat'] = [size, mode.toString(8), (await stat('a')).isDirectory()];
  await file.sync();
  await file.close();

  const target = createWriteStream('large');
  for (let line = 0; line < 10_000; line += 1) target.write(`line ${line}\n`);
  target.end();
  await once(target, 'close');
  await pipeline(createReadStream('large'), createWriteStream('copy'));
  let lines = 0;
  for await (const line of (await open('copy')).readLines()) if (line === `line ${lines}`) lines += 1;
  seen['lines'] = lines;

  seen['problems'] = [
    await problem(() => readFile('missing')),
    await problem(() => fs.mkdirSync('a')),
    await problem(() => rm('a')),
    await problem(() => fs.rmdirSync('a')),
    await problem(() => writeFile('a', '')),
    await problem(() => fs.openSync('large', 'wx')),
    await problem(() => stat('large/file')),
    await problem(() => fs.closeSync(99)),
    await problem(() => rename('missing', 'other')),
  ];
  await rm('a', { recursive: true });
  seen['exists'] = ['a', 'large', '/tmp'].map((path) => fs.existsSync(path));
  seen['done'] = true;
}

await main();
