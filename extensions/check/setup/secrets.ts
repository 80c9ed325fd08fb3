import type { Variables } from '../project/env-file.ts';
import { isCredential } from './from-tests/session.ts';
import type { Workload } from './from-tests/workload.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { parseEnvFile } from '../../../platform/secrets/env-files.ts';
import { maskUncut } from '../../../platform/secrets/secrets.ts';
import { MIN_SECRET_LENGTH, partsOf } from '../../../platform/secrets/recognise.ts';

/** The file beside the system that holds the variables which must not be committed. */
export const LOCAL_ENV_FILE = 'local.env';

/** The temporary servers accept any password. */
const PLACEHOLDER = 'app';
const URL_PASSWORD = /^(\w+(?:\+\w+)?:\/\/[^:/]*:)([^/]+)(?=@)/;
const QUERY_PASSWORD = /([?&]password=)([^&]+)/;
const SERVER_URL = /^(?:postgres(?:ql)?|mysql2?|mariadb|rediss?|smtps?):\/\//;
/** Matches the placeholder for a login's token, which is in the position of a credential. */
const TOKEN = /\{[\w$.]+\}$/;

/** The secrets among the variables of a file that is not meant to be committed, even those that are too common to mask. */
export function secretsIn(variables: Variables): readonly string[] {
  return Object.entries(variables)
    .flatMap(([name, value]) => partsOf(name, value))
    .filter(({ value, isNamedSecret }) => isNamedSecret && value.length >= MIN_SECRET_LENGTH)
    .map(({ value }) => value);
}

/** Divides variables into those that can be written into the system's module, and those that hold one of the secrets. */
export function withoutSecrets(
  variables: Variables,
  secrets: readonly string[],
): { readonly env: Variables; readonly localEnv: Variables } {
  const entries = Object.entries(variables).map(([name, value]) => {
    const hasSecret = (text: string): boolean => secrets.some((secret) => text.includes(secret));
    if (!SERVER_URL.test(value)) return { name, value, isSecret: hasSecret(value) };
    // The name of a user or a database is no secret, even if it equals the password.
    const replaced = [URL_PASSWORD, QUERY_PASSWORD].reduce(
      (url, pattern) =>
        url.replace(pattern, (all, head: string, password: string) =>
          hasSecret(password) ? head + PLACEHOLDER : all,
        ),
      value,
    );
    return { name, value: replaced, isSecret: hasSecret(replaced.split('?')[1] ?? '') };
  });
  const select = (wanted: boolean): Variables =>
    Object.fromEntries(
      entries.filter(({ isSecret }) => isSecret === wanted).map(({ name, value }) => [name, value]),
    );
  return { env: select(false), localEnv: select(true) };
}

/** The strings of a workload that have a credential, each with the name of a variable for it. */
export function credentialsIn(workload?: Workload): Variables {
  const ofRequests = (workload?.requests ?? [])
    .flatMap(({ headers = {} }) => Object.entries(headers))
    .flatMap(([name, value]) => (isCredential(name) ? value : []));
  const ofClient = Object.values(workload?.client.headers ?? {});
  const found = new Set([...ofClient, ...ofRequests].filter((value) => !TOKEN.test(value)));
  JSON.stringify(workload, (_key, value: unknown) => {
    const text = typeof value === 'string' ? value.replace(TOKEN, '') : '';
    if (maskUncut(text) !== text) found.add(value as string);
    return value;
  });
  return Object.fromEntries([...found].map((value, at) => [`TEST_SECRET_${at + 1}`, storedForm(value)]));
}

/** Percent-encodes a value that an env file would change, because it has a carriage return or cannot be quoted. */
export function storedForm(value: string): string {
  const isChanged = value.includes('\r') || (value.includes("'") && value.includes('`'));
  return isChanged ? encodeURIComponent(value.toWellFormed()) : value;
}

/** The ways to write a value. Only double quotes have escapes, and only an escape keeps a carriage return. */
const notationsOf = (value: string): readonly string[] => [
  ...["'", '`', '"'].filter((quote) => !value.includes(quote)).map((quote) => quote + value + quote),
  value,
  `"${value.replaceAll('\r', '\\r').replaceAll('\n', '\\n')}"`,
];

/**
 * Appends variables to the text of a `.env` file, so that dotenv reads each of them back unchanged.
 *
 * @throws {CommandError} if the format cannot hold one of them
 */
export function envFileText(variables: Variables, start = ''): string {
  let text = start.replace(/[^\n]$/, '$&\n');
  const written: (readonly [string, string])[] = [];
  for (const [name, value] of Object.entries(variables)) {
    written.push([name, value]);
    const candidates = ['', ...notationsOf(value).map((notation) => `${name}=${notation}\n`)];
    // A quote in one line can change how an earlier line is read.
    const line = candidates.find((candidate) => {
      const read = parseEnvFile(Buffer.from(text + candidate));
      return written.every(([each, expected]) => read[each] === expected);
    });
    if (line === undefined)
      throw new CommandError('usage', `an env file cannot hold the variable ${name} unchanged`, {
        notes: [
          'Its name has an unusual character, or its value has a mix of quotes, backslashes and line breaks.',
          'Give it a simpler name or value for the tests.',
        ],
      });
    text += line;
  }
  return text;
}
