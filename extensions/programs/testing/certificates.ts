import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const folder = join(import.meta.dirname, 'certificates');

/** The certificates of the tests, as files of a simulated machine. */
export const certificateFiles: Readonly<Record<string, string>> = Object.fromEntries(
  readdirSync(folder)
    .filter((name) => name.endsWith('.pem'))
    .map((name) => [`certificates/${name}`, readFileSync(join(folder, name), 'utf8')]),
);
