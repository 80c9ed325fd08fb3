import { readFile } from 'node:fs/promises';
import { writeFile } from 'atomically';

/** A document of more than one block, with the value at its end. */
export const set = (key: string, value: string): Promise<unknown> =>
  writeFile(key, value.padStart(6000, '.'));
export const get = (key: string): Promise<unknown> => readFile(key, 'utf8');
