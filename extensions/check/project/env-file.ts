import { parseEnvFile } from '../../../platform/secrets/env-files.ts';
import { readProjectFile } from './text-file.ts';

/** Environment variables by name. */
export type Variables = Readonly<Record<string, string>>;

/** The variables of a `.env` file, sorted by name; none if it is missing. @throws {CommandError} if it cannot be read */
export function readEnvFile(path: string): Variables {
  const variables = Object.entries(parseEnvFile(Buffer.from(readProjectFile(path) ?? '')));
  return Object.fromEntries(variables.sort(([a], [b]) => (a < b ? -1 : 1)));
}

const REFERENCE = /\\\$|\$\$|\$(?:([A-Za-z_]\w*)|\{(\w+)(?:(:?[-+?])((?:[^{}]|\{[^{}]*\})*))?\})/g;

/**
 * Replaces `$NAME`, `${NAME}`, `${NAME:-default}` and the other forms of dotenv-expand and of the Compose specification.
 * A replacement is itself expanded. `\$` and `$$` stand for a dollar sign. No command is ever run.
 */
export function expand(text: string, variables: Variables): string {
  const expandWithout = (part: string, expanding: readonly string[]): string =>
    part.replace(REFERENCE, (_all, bare?: string, braced?: string, operator = '', word = '') => {
      const name = bare ?? braced;
      if (name === undefined) return '$';
      const isDefined = Object.hasOwn(variables, name) && !expanding.includes(name);
      const value = isDefined ? expandWithout(variables[name] ?? '', [...expanding, name]) : '';
      const isSet = String(operator).startsWith(':') ? value !== '' : isDefined;
      if (String(operator).endsWith('+')) return isSet ? expandWithout(String(word), expanding) : '';
      return String(operator).endsWith('-') && !isSet ? expandWithout(String(word), expanding) : value;
    });
  return expandWithout(text, []);
}
