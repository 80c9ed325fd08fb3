import { parseEnv } from 'node:util';
import { readProjectFile } from './text-file.ts';

/** Environment variables by name. */
export type Variables = Readonly<Record<string, string>>;

/** The variables of a file, as `node --env-file` reads them; none if it is missing. */
export function readEnvFile(path: string): Variables {
  // Node 20 takes a line of spaces, or one without `=`, for a part of the next name.
  const text = (readProjectFile(path) ?? '').replace(/^[ \t]+(?=$|#)/gm, '');
  const variables = Object.entries(parseEnv(text) as Variables);
  return Object.fromEntries(variables.filter(([name]) => /^[A-Za-z_][\w.-]*$/.test(name)));
}

/** A text with `${NAME}` and `${NAME:-default}` replaced, as Docker Compose and dotenv-expand do. */
export function expand(text: string, variables: Variables): string {
  return text.replace(/\$\{(\w+)(?::?-([^}]*))?\}/g, (_, name: string, fallback: string | undefined) =>
    Object.hasOwn(variables, name) && variables[name] !== '' ? (variables[name] ?? '') : (fallback ?? ''),
  );
}
