import { existsSync, readFileSync } from 'node:fs';
import { open, rename, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

/** A store in one file. Its argument names its way to save, or its bug. */
const [, , way] = process.argv;

// Calls that came before this is over would find no values.
await setTimeout(200);
const values = load();
let saving = Promise.resolve();

function load(): Record<string, string> {
  try {
    return (existsSync('store') ? JSON.parse(readFileSync('store', 'utf8')) : {}) as Record<string, string>;
  } catch (error) {
    if (way === 'unsynced') return {};
    throw error;
  }
}

async function save(): Promise<void> {
  await writeFile('next', JSON.stringify(values), { flush: way !== 'unsynced' && way !== 'fragile' });
  await rename('next', 'store');
  if (way === 'fragile' || way === 'unsynced' || way === 'unsynced-name') return;
  const folder = await open('.');
  await folder.sync();
  await folder.close();
}

export async function set(key: string, value: string): Promise<void> {
  if (way === 'reorders') await setTimeout(Math.random() * 10);
  values[key] = value;
  saving = saving.then(way === 'answers-first' ? () => setTimeout(1000).then(save) : save);
  if (way !== 'answers-first') await saving;
}

export function get(key: string): string | undefined {
  return values[key];
}

createServer((request, response) => {
  const key = request.url?.slice(1) ?? '';
  if (request.method === 'PUT') void text(request).then(async (value) => response.end(await set(key, value)));
  else response.writeHead(key in values ? 200 : 404).end(JSON.stringify({ value: get(key) }));
}).listen(80);
