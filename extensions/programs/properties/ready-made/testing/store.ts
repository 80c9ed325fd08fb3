import { existsSync, readFileSync } from 'node:fs';
import { open, rename, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

/** A test program with a key-value store in one file. Its argument selects how it saves, or its bug. */
const [, , mode] = process.argv;

// A call that arrived before this delay ends would find no values.
await setTimeout(200);
const values = load();
let saving = Promise.resolve();

function load(): Record<string, string> {
  try {
    return (existsSync('store') ? JSON.parse(readFileSync('store', 'utf8')) : {}) as Record<string, string>;
  } catch (error) {
    if (mode === 'unsynced') return {};
    throw error;
  }
}

async function save(): Promise<void> {
  await writeFile('next', JSON.stringify(values), { flush: mode !== 'unsynced' && mode !== 'fragile' });
  await rename('next', 'store');
  if (mode === 'fragile' || mode === 'unsynced' || mode === 'unsynced-name') return;
  const folder = await open('.');
  await folder.sync();
  await folder.close();
}

export async function set(key: string, value: string): Promise<void> {
  if (mode === 'reorders') await setTimeout(Math.random() * 10);
  values[key] = value;
  saving = saving.then(mode === 'answers-first' ? () => setTimeout(1000).then(save) : save);
  if (mode !== 'answers-first') await saving;
}

export function get(key: string): string | undefined {
  return values[key];
}

createServer((request, response) => {
  const key = request.url?.slice(1) ?? '';
  if (request.method === 'PUT') void text(request).then(async (value) => response.end(await set(key, value)));
  else response.writeHead(key in values ? 200 : 404).end(JSON.stringify({ value: get(key) }));
}).listen(80);
