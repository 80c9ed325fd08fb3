import { hash } from 'node:crypto';
import { globSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseEnvFile, smallFile } from '../../../platform/secrets/env-files.ts';
import { FORMS } from '../../../platform/secrets/forms.ts';
import { variablesNamedIn } from '../../../platform/secrets/markers.ts';
import { ISSUER_PREFIX } from '../../../platform/secrets/recognise.ts';
import type { Variables } from '../../../platform/secrets/recognise.ts';
import { knownSecrets } from '../../../platform/secrets/secrets.ts';
import { writeFileWhole } from '../../../runner/files/output-file.ts';
import type { Dialogue } from '../experiments/flow/step.ts';
import { maskedExperiment, withReplacements } from '../experiments/masked-experiment.ts';
import type { ExperimentData } from '../experiments/proof.ts';
import { ignoreFolderOf } from '../record/recording-file.ts';
import { envFileText } from '../setup/secrets.ts';

/*
 * A credential that no variable and no file has may be one that the tests have made up, or a real one that a script has
 * fetched. An experiment is therefore tried with other values. If it needs the original ones, they go to a private file.
 */

/** Matches the hash of a password or a token. */
const HASH = /^\$\w+\$|[\da-f]{32}|[\w+/-]{43}/;
/** Matches the signature of one body, which opens nothing else. */
const SIGNATURE_HEADER = /(?:signature|hmac)[\w-]*":"[^"]*/g;
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** The positions of a UUID's hyphens, version and variant. */
const UUID_FORMAT: ReadonlySet<number> = new Set([8, 13, 14, 18, 19, 23]);

const digestOf = (text: string, digits: number): string =>
  hash('sha256', text).slice(0, digits).toUpperCase();

/** Returns the characters that may replace one. A password's rules may ask for a symbol, which a token cannot have. */
function alphabetFor(character: string, isHex: boolean): string {
  if (/\d/.test(character)) return '0123456789';
  if (/\p{Lu}/u.test(character)) return isHex ? 'ABCDEF' : 'GHIJKLMNOPQRSTUVWXYZ';
  if (/\p{L}/u.test(character)) return isHex ? 'abcdef' : 'ghijklmnopqrstuvwxyz';
  return /[\s_.+/=~:-]/.test(character) ? '-_' : '!$';
}

/** Returns a value of the same form. It keeps an issuer's prefix, the format of a UUID, and the class of each character. */
function standInFor(value: string, number: number): string {
  const [isHex, isUuid] = [/^[\da-f-]+$/i.test(value), UUID.test(value)];
  const prefix = ISSUER_PREFIX.exec(value)?.[0] ?? '';
  return value.replace(/./gsu, (character, at: number) => {
    if (at < prefix.length || (isUuid && UUID_FORMAT.has(at))) return character;
    const alphabet = alphabetFor(character, isHex);
    return alphabet.charAt(Number.parseInt(digestOf(`${number} ${at}`, 4), 16) % alphabet.length);
  });
}

/** Whether the service has sent a value before any request had it, in any encoding. */
function isIssued(value: string, dialogue: Dialogue): boolean {
  const first = dialogue.findIndex(
    ({ response }) => response.includes(value) || response.includes(encodeURIComponent(value.toWellFormed())),
  );
  const forms = [...new Set(FORMS.values().map((encode) => encode(value)))];
  const hasValue = ({ request }: Dialogue[number]): boolean => forms.some((form) => request.includes(form));
  return first >= 0 && !dialogue.slice(0, first + 1).some(hasValue);
}

/** Returns the credentials that masking leaves in an experiment, except for those that the service has issued. */
function unknownIn(masked: ExperimentData, dialogue: Dialogue): readonly string[] {
  const json = JSON.stringify(masked);
  const secrets = knownSecrets();
  const signatures = json.match(SIGNATURE_HEADER)?.join() ?? '';
  return secrets.seen
    .allIn(json)
    .filter((value) => !secrets.isPublished(value) && !signatures.includes(value))
    // The password in a login counts by itself.
    .filter((value) => !json.includes(`Basic ${value}`))
    .filter((value) => !isIssued(value, dialogue));
}

/** Returns the sets of an experiment's unknown credentials: all, and those without the hashes that only its rows have. */
function setsIn(masked: ExperimentData, dialogue: Dialogue): readonly [readonly string[], readonly string[]] {
  const all = unknownIn(masked, dialogue);
  const sent = new Set(unknownIn({ ...masked, probe: { ...masked.probe, state: {} } }, dialogue));
  return [all, all.filter((value) => sent.has(value) || !HASH.test(value))];
}

/** Returns the versions of an experiment that have no unknown credential, in the order in which to try them. */
export function withStandIns(data: ExperimentData, dialogue: Dialogue): readonly ExperimentData[] {
  const masked = maskedExperiment(data) as ExperimentData;
  const [all, withoutHashes] = setsIn(masked, dialogue);
  return (withoutHashes.length < all.length ? [all, withoutHashes] : [all]).map((values) =>
    withReplacements(masked, new Map(values.map((value, at) => [value, standInFor(value, at)]))),
  );
}

function writeKeys(path: string, variables: Variables): void {
  writeFileWhole(path, envFileText(variables, '# Written by `lockstep check`.'), 'private');
}

/**
 * Moves the unknown credentials of a finding's experiment to a private file in the absolute `folder`, which makes them
 * secrets like any other. Returns whether it has any.
 *
 * The same finding and value give the same variable. Another value gives another one, because an earlier experiment
 * would fail to log in with it, and pass.
 */
export function setAsideUnknown(
  data: ExperimentData,
  dialogue: Dialogue,
  folder: string,
  findingId: string,
): boolean {
  const masked = maskedExperiment(data) as ExperimentData;
  const [, values] = setsIn(masked, dialogue);
  if (values.length === 0) return privateFilesOf(masked).length > 0;
  const id = digestOf(findingId, 6);
  const path = resolve(folder, `keys-${id}.vars`);
  const added = values.map((value, at) => [`TEST_KEY_${id}_${at + 1}_${digestOf(value, 3)}`, value] as const);
  ignoreFolderOf(path);
  writeKeys(path, { ...parseEnvFile(smallFile(path)), ...Object.fromEntries(added) });
  knownSecrets().addFile(path);
  return true;
}

/** Removes the variables and files of {@link setAsideUnknown} that no module in or below `users` names. */
export function removeUnusedKeys(folder: string, users: readonly string[]): void {
  const filesIn = (cwd: string, pattern: string): string[] =>
    globSync(pattern, { cwd }).map((file) => resolve(cwd, file));
  const files = filesIn(folder, 'keys-*.vars');
  if (files.length === 0) return;
  const modules = users.flatMap((each) => filesIn(each, '**/*.{js,mjs,ts,mts}'));
  const used = new Set(modules.flatMap((file) => variablesNamedIn(readFileSync(file))));
  for (const file of files) {
    const kept = Object.entries(parseEnvFile(smallFile(file))).filter(([name]) => used.has(name));
    if (kept.length === 0) rmSync(file);
    else writeKeys(file, Object.fromEntries(kept));
  }
}

/** Returns the files of {@link setAsideUnknown} that a masked experiment needs. */
export function privateFilesOf(masked: unknown): readonly string[] {
  return [...new Set(JSON.stringify(masked).match(/(?<=@)[\w./-]*keys-\w+\.vars/g))];
}
