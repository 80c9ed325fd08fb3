import { readFileSync } from 'node:fs';
import { parseEnvFile } from '../../programs/runtime/env-file.ts';
import { readProjectFile } from './text-file.ts';

/** Environment variables by name. */
export type Variables = Readonly<Record<string, string>>;

/** The variables of a `.env` file, sorted by name; none if it is missing. @throws {CommandError} if it cannot be read */
export function readEnvFile(path: string): Variables {
  if (readProjectFile(path) === null) return {};
  // The parser takes the bytes, because it also knows encodings other than Unicode's.
  const variables = Object.entries(parseEnvFile(readFileSync(path)));
  return Object.fromEntries(variables.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** A text with `${NAME}` and `${NAME:-default}` replaced, as Docker Compose and dotenv-expand do. */
export function expand(text: string, variables: Variables): string {
  return text.replace(/\$\{(\w+)(?::?-([^}]*))?\}/g, (_, name: string, fallback: string | undefined) =>
    Object.hasOwn(variables, name) && variables[name] !== '' ? (variables[name] ?? '') : (fallback ?? ''),
  );
}
