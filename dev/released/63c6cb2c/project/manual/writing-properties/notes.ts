import { readFile, writeFile } from 'node:fs/promises';

const saved = await readFile('notes.json', 'utf8').catch(() => '{}');
const notes = JSON.parse(saved || '{}') as Record<string, string>;

export async function set(key: string, value: string): Promise<void> {
  notes[key] = value;
  await writeFile('notes.json', JSON.stringify(notes));
}

export const get = (key: string): string | undefined => notes[key];
