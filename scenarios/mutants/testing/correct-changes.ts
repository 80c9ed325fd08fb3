import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** Another legal choice for `core`, as patches like those of a known bug. */
export interface CorrectChange {
  readonly id: string;
  readonly summary: string;
  readonly patches: readonly { readonly file: string; readonly find: string; readonly replace: string }[];
}

const FOLDER = new URL('../correct/', import.meta.url);

/** The changes to which no property may object. */
export const CORRECT_CHANGES: readonly CorrectChange[] = readdirSync(fileURLToPath(FOLDER)).map(
  (name) => JSON.parse(readFileSync(new URL(name, FOLDER), 'utf8')) as CorrectChange,
);
