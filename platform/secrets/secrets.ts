import { parseDocument } from 'yaml';
import { MAX_SUMMARY_LENGTH } from '../../sim/debugging/shrink/shrunk-title.ts';
import { listOrText, maskLists, maskedList, withLists, withMaskedArrays } from './byte-lists.ts';
import { mapJsonStrings } from './json-strings.ts';
import { KnownSecrets } from './known-secrets.ts';
import { MARKER_START, unmask, variablesNamedIn, withoutNames } from './markers.ts';
import { credentialsIn, hideCredentials, mayNameCredential } from './positions.ts';
import { shareCredentials } from './shared-credentials.ts';
import { mapYamlStrings } from './yaml-strings.ts';

/** The secrets of this thread. They belong to the process, as its terminal and its environment do. */
let known: { readonly secrets: KnownSecrets; readonly receive: () => void } | null = null;

function secretsOf(directory: string, isNewCommand: boolean): NonNullable<typeof known> {
  const secrets = new KnownSecrets(directory, () => process.env);
  return { secrets, receive: shareCredentials(secrets.seen, isNewCommand) };
}

/** Returns the secrets that this thread knows, to which a caller adds the folders and files of the user's code. */
export function knownSecrets(): KnownSecrets {
  return (known ??= secretsOf(process.cwd(), false)).secrets;
}

/** Forgets all secrets, and begins with those of the environment and of a command's folder. */
export function useSecretsOf(directory: string): void {
  known = secretsOf(directory, true);
}

/** Returns the secrets, with the credentials that other threads have seen up to now. */
function latestSecrets(): KnownSecrets {
  known?.receive();
  return knownSecrets();
}

/** Notes the credentials in a text, so that all later output hides them wherever they stand. */
export function noteCredentials(text: string, isRequest = false): void {
  knownSecrets().seen.learn(text, isRequest);
}

/** Replaces the known secrets in a text that has come out of a run, and the fragments that cutting it has left. */
function maskKnown(text: string): string {
  return knownSecrets().masker.mask(text, 'edges');
}

/** Does so in a text that is only shown, where {@link hideSeen} follows. */
function maskShown(text: string): string {
  const { shownMasker, seen } = knownSecrets();
  const masked = shownMasker.mask(text, 'edges');
  // A marker can take the place of a credential's name, which is the end of the secret `my-password`.
  if (masked !== text)
    for (const value of credentialsIn(text)) if (shownMasker.mask(value, 'edges') === value) seen.add(value);
  return masked;
}

/** Hides what stands where a credential does, and notes it. The result depends on no earlier text, so a run may use it. */
export function hideByPosition(text: string): string {
  const hidden = hideCredentials(text);
  if (hidden !== text) noteCredentials(text);
  return hidden;
}

/** Hides each value that has stood where a credential does, in this text or in any before. That cannot be undone. */
export function hideSeen(text: string): string {
  const hidden = hideByPosition(text);
  return latestSecrets().seen.hide(text, hidden);
}

/** Masks a text that is only shown. */
export function maskText(text: string): string {
  return hideSeen(maskShown(text));
}

/** Masks a text that nothing has cut. Its last word stays, even if a secret begins with that word. */
export function maskUncut(text: string): string {
  return hideSeen(knownSecrets().masker.mask(text, 'distinctive'));
}

/** Masks a value before a report cuts or folds it, after which neither a secret nor its name may be recognisable. */
export function maskWhole(text: string): string {
  return hideByPosition(maskInput(text));
}

/** Masks JSON or JSON Lines that are only shown or compared. */
export function maskShownJson(json: string): string {
  return hideSeen(knownSecrets().masker.isEmpty ? json : mapJson(json, maskShown));
}

/** Replaces the secrets in a value that later runs take as input. Its other content must survive a rotation. */
export function maskInput(text: string): string {
  return knownSecrets().masker.mask(text, 'ellipses');
}

/** Applies a mask to the strings and byte lists of JSON or JSON Lines. */
export function mapJson(json: string, mask: (text: string) => string): string {
  return withMaskedArrays(mapJsonStrings(json, mask, (rest) => maskLists(rest, mask)));
}

/** Replaces the secrets in JSON or JSON Lines that a later command reads, in a way that can be undone. */
export function maskJson(json: string, mask = maskKnown): string {
  latestSecrets().addUsedIn(json);
  return knownSecrets().masker.isEmpty ? json : mapJson(json, mask);
}

/** Replaces the secrets in the strings of a value that JSON can hold. */
export function maskData(data: unknown): unknown {
  return JSON.parse(maskJson(JSON.stringify(data)));
}

/** Replaces the secrets in a YAML file that later runs take as input. */
export function maskYaml(yaml: string): string {
  // Positions are recognised in JSON, which has no indentation and no folded lines.
  latestSecrets().addUsedIn(
    mayNameCredential(yaml) ? `${JSON.stringify(parseDocument(yaml))}\n${yaml}` : yaml,
  );
  if (knownSecrets().masker.isEmpty && knownSecrets().seen.count === 0) return yaml;
  const mask = (text: string, key: unknown): string =>
    key === 'summary' ? maskSummary(text) : maskInput(text);
  // The second pass is for comments.
  return maskInput(mapYamlStrings(yaml, mask, (numbers) => maskedList(numbers, maskInput)));
}

/** Masks the summary of a scenario, which is only shown. It may have been cut, and markers must not make it too long. */
function maskSummary(summary: string): string {
  const masked =
    summary.length < MAX_SUMMARY_LENGTH ? maskText(summary) : maskText(`${summary}…`).slice(0, -1);
  return masked === summary ? summary : masked.slice(0, MAX_SUMMARY_LENGTH);
}

/** Removes the secrets from a text whose digest is stored, because a digest confirms the guess of a weak password. */
export function withoutSecrets(text: string): string {
  return withoutNames(knownSecrets().declaredMasker.mask(text, 'ellipses'));
}

/** Replaces the secrets in an error that a test runner will print, and in its causes. Returns the same error. */
export function maskError<T>(error: T): T {
  knownSecrets().readEnvironment();
  const seen = new Set<Error>();
  for (let each: unknown = error; each instanceof Error && !seen.has(each); each = each.cause) {
    seen.add(each);
    // An assertion's error also has the values that were compared.
    for (const name of ['message', 'stack', 'actual', 'expected']) {
      const text: unknown = Reflect.get(each, name);
      if (typeof text === 'string' && maskText(text) !== text)
        Reflect.defineProperty(each, name, { value: maskText(text), writable: true, configurable: true });
    }
  }
  return error;
}

/** Gives each marker the current value of its secret. A marker stays if its variable is not set. */
export function unmaskText(text: string): string {
  return unmask(text, (name) => knownSecrets().valueOf(name));
}

/** Applies {@link unmaskText} to the strings of JSON or JSON Lines. */
export function unmaskJson(json: string): string {
  return json.includes(MARKER_START) ? withLists(mapJsonStrings(json, unmaskText)) : json;
}

/** Applies {@link unmaskText} to the strings and keys of arrays and plain objects, and to the content of maps and sets. */
export function unmaskData<T>(data: T): T {
  const entries = (all: Iterable<readonly [unknown, unknown]>): (readonly [string, unknown])[] =>
    Array.from(all, ([key, value]) => [unmaskData(key) as string, unmaskData(value)]);
  if (typeof data === 'string')
    return (data.includes(MARKER_START) ? listOrText(unmaskText(data)) : data) as T;
  if (Array.isArray(data)) return data.map(unmaskData) as T;
  if (data instanceof Set) return new Set(Array.from(data, unmaskData)) as T;
  if (data instanceof Map) return new Map(entries(data)) as T;
  const isPlain = typeof data === 'object' && data !== null && !ArrayBuffer.isView(data);
  return isPlain ? (Object.fromEntries(entries(Object.entries(data))) as T) : data;
}

/** Applies {@link unmaskText} to the strings of a YAML file, except for its `summary`, which only describes it. */
export function unmaskYaml(yaml: string): { readonly text: string; readonly missing: string | null } {
  if (!yaml.includes(MARKER_START)) return { text: yaml, missing: null };
  const values: string[] = [];
  const text = mapYamlStrings(yaml, (value, key) => {
    if (key === 'summary') return value;
    values.push(unmaskText(value));
    return values.at(-1) ?? value;
  });
  return { text: withLists(text), missing: missingSecrets(values.join('\n')) };
}

/** Says which of these variables are not set. Returns null if all are. */
export function describeMissing(variables: readonly string[]): string | null {
  return needs(variables.filter((name) => knownSecrets().valueOf(name) === undefined));
}

/** Says which variables a text still lacks after it has been unmasked. Returns null if it lacks none. */
export function missingSecrets(unmasked: string): string | null {
  const [, origin] = /\(\(secret:KEY_\w+@([\w./-]+)/.exec(unmasked) ?? [];
  const missing = needs(variablesNamedIn(unmasked));
  return origin === undefined ? missing : `${missing}, or restore the value in ${origin}`;
}

function needs(names: readonly string[]): string | null {
  if (names.length === 0) return null;
  const [what, them] = names.length === 1 ? ['secret', 'it'] : ['secrets', 'them'];
  return `it needs the ${what} ${names.join(', ')}: set ${them} in the environment or in an env file of the project`;
}
