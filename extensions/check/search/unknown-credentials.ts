import { hash, randomUUID } from 'node:crypto';
import { resolve } from 'node:path';
import { knownSecrets } from '../../../platform/secrets/secrets.ts';
import { joinPath } from '../../../reports/paths.ts';
import { writeFileWhole } from '../../../runner/files/output-file.ts';
import { HOUR } from '../../../sim/index.ts';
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
/** Matches the parts of a value that say what it is: a prefix such as `sk_test_`, and the version and variant of a UUID. */
const FORMAT = /^(?:[a-z]{2,8}_){1,2}(?=.{16})|(?<=^[\da-f]{8}-[\da-f]{4}-(?:[\da-f]{4}-)?)./;
const ALPHABETS = ['0123456789', 'abcdef', 'ABCDEF', 'ghijklmnopqrstuvwxyz', 'GHIJKLMNOPQRSTUVWXYZ'];

/** Returns a value of the same form. For each character, it only tells a digit or a hexadecimal letter from the others. */
function standInFor(value: string, number: number): string {
  const isHex = /^[\da-f-]+$/i.test(value);
  return value.replace(
    new RegExp(`(${FORMAT.source})|[A-Za-z\\d]`, 'g'),
    (part, format?: string, at?: number) => {
      if (format !== undefined) return part;
      const alphabets = isHex ? ALPHABETS.slice(0, 3) : [0, 3, 4].map((each) => ALPHABETS[each] ?? '');
      const alphabet = alphabets[/\d/.test(part) ? 0 : /[a-z]/.test(part) ? 1 : 2] ?? '';
      return alphabet.charAt(
        Number.parseInt(hash('sha256', `${number} ${at}`).slice(0, 4), 16) % alphabet.length,
      );
    },
  );
}

/** Whether the service has sent a value before any request had it. */
function isIssued(value: string, dialogue: Dialogue): boolean {
  const isIn = (text: string): boolean => text.includes(value) || text.includes(encodeURIComponent(value));
  const first = dialogue.find(({ request, response }) => isIn(request) || isIn(response));
  return first !== undefined && !isIn(first.request);
}

/** Whether a value is a JSON Web Token that was signed around a time, in milliseconds since 1970. */
function isSignedAt(value: string, time: number): boolean {
  const claims = Buffer.from(/^eyJ[\w-]+\.([\w-]+)\./.exec(value)?.[1] ?? '', 'base64url').toString();
  return Math.abs(Number(/"iat":(\d+)/.exec(claims)?.[1]) * 1000 - time) < HOUR / 1000;
}

/** Returns the credentials that masking leaves in an experiment, except for those that the tests' run has made. */
function unknownIn(masked: ExperimentData, dialogue: Dialogue): readonly string[] {
  const json = JSON.stringify(masked);
  const secrets = knownSecrets();
  const signatures = json.match(SIGNATURE_HEADER)?.join() ?? '';
  return secrets.seen
    .allIn(json)
    .filter((value) => !secrets.isPublished(value) && !signatures.includes(value))
    // The password in a login counts by itself.
    .filter((value) => !json.includes(`Basic ${value}`))
    .filter((value) => !isIssued(value, dialogue) && !isSignedAt(value, masked.startsAt ?? 0));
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

/**
 * Moves the unknown credentials of an experiment to a private file in `folder`, which makes them secrets like any other.
 * Returns whether it has any.
 */
export function setAsideUnknown(
  data: ExperimentData,
  dialogue: Dialogue,
  folder: string,
  directory: string,
): boolean {
  const masked = maskedExperiment(data) as ExperimentData;
  const [, values] = setsIn(masked, dialogue);
  if (values.length === 0) return privateFilesOf(masked).length > 0;
  const id = randomUUID().slice(0, 6).toUpperCase();
  const path = resolve(directory, joinPath(folder, `keys-${id}.vars`));
  const variables = Object.fromEntries(values.map((value, at) => [`TEST_KEY_${id}_${at + 1}`, value]));
  ignoreFolderOf(path);
  writeFileWhole(path, `# Written by \`lockstep check\`.\n${envFileText(variables)}`, 'private');
  knownSecrets().addFile(path);
  return true;
}

/** Returns the files of {@link setAsideUnknown} that a masked experiment needs. */
export function privateFilesOf(masked: unknown): readonly string[] {
  return [...new Set(JSON.stringify(masked).match(/(?<=@)[\w./-]*keys-\w+\.vars/g))];
}
