import { basename, dirname, extname } from 'node:path';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { parseDocument } from 'yaml';
import type { Variables } from './recognise.ts';

const DATA = /^(?:|\.(?:json[c5]?|ya?ml|toml|ini|conf|cfg|properties|pem|key|txt|[ct]sv))$/i;
const TABLE = /\.[ct]sv$/i;
const SCRIPT = /^\.[cm]?[jt]s$/;
const USUAL_NAME =
  /^\.?(?:.*[._-])?(?:app)?(?:config(?:uration)?|settings|secrets?|credentials?|keys?|local|service-?account|adminsdk|npmrc)(?:key)?(?:[._-].*)?$/i;
const USUAL_FOLDER = /^\.?(?:conf(?:igs?|iguration)?|settings|secrets?|credentials|keys|certs)$/i;
/** The names in these files are those of packages, of services or of translated texts. */
const NO_SETTINGS =
  /(?:^|\/)(?:package(?:-lock)?\.json|[^/]*(?:compose|lock)\.[^/]*|(?:locales?|i18n|lang)\/.*)$/;
/** A file with more bytes holds data, and no settings. */
const MAX_BYTES = 1 << 18;

/** Matches the heading of a section, or a setting, in TOML, INI, a script, JSON with comments or invalid YAML. */
const LINE =
  /^[ \t]*\[+([\w.-]+)\]|["']?([\w-]+)["']?[ \t]*[:=][ \t]*(?:"([^"\n]*)"|'([^'\n]*)')|([\w-]+)[ \t]*(?:=|: )[ \t]*([^\s"'=]\S*)(?:[ \t]+[#;].*|[ \t]*)$/gm;

/** Whether a file that a program reads may hold settings. */
export const mayHoldSettings = (path: string): boolean =>
  DATA.test(extname(path)) && !NO_SETTINGS.test(path.replaceAll('\\', '/'));

/** Whether a file has rows, whose order says nothing. */
export const isTable = (path: string): boolean => TABLE.test(path);

/** Whether a path says that the file holds settings, as `config/local.json` does. */
export function isSettingsFile(path: string): boolean {
  const isUsual = USUAL_NAME.test(basename(path)) || USUAL_FOLDER.test(basename(dirname(path)));
  return isUsual && (mayHoldSettings(path) || SCRIPT.test(extname(path)));
}

/** Names a setting as a variable would be named, so that CI can set it: `payments.secretKey` is `PAYMENTS_SECRET_KEY`. */
const variableName = (keys: readonly string[]): string =>
  (
    keys
      .join('_')
      .replace(/(?<=[a-z\d])(?=[A-Z])/g, '_')
      .match(/[a-z\d]+/gi) ?? []
  )
    .join('_')
    .toUpperCase();

type Setting = readonly [keys: readonly string[], value: string];

function settingsOf(data: unknown, keys: readonly string[]): readonly Setting[] {
  if (typeof data === 'string' || typeof data === 'number') return [[keys, String(data)]];
  if (typeof data !== 'object' || data === null) return [];
  return Object.entries(data).flatMap(([key, value]) =>
    // The name of a list says what its items are, so it stays the last word.
    settingsOf(value, Array.isArray(data) && typeof value === 'string' ? [key, ...keys] : [...keys, key]),
  );
}

function structured(text: string): readonly Setting[] | null {
  try {
    const document = parseDocument(text, { logLevel: 'silent' });
    return document.errors.length > 0 ? null : settingsOf(document.toJS(), []);
  } catch {
    // It has too many aliases, or one that contains itself.
    return null;
  }
}

function lineByLine(text: string, isScript: boolean): readonly Setting[] {
  let section = '';
  return [...text.matchAll(LINE)].flatMap(([, heading, key, double, single, bareKey, bare]): Setting[] => {
    if (key !== undefined) return [[[section, key], double ?? single ?? '']];
    if (isScript) return [];
    section = heading ?? section;
    return bareKey === undefined ? [] : [[[section, bareKey], bare ?? '']];
  });
}

/** Names each cell after its column. The header is the first row with several cells, and shows the separator. */
function byColumn(text: string): readonly Setting[] {
  const lines = text.split(/\n+/);
  const cellsOf = (line: string, separator: string): readonly string[] =>
    Array.from(
      `${line}${separator}`.matchAll(
        new RegExp(` *(?:"((?:[^"]|"")*)" *|([^${separator}]*))[${separator}]`, 'g'),
      ),
      ([, quoted, bare = '']) => (quoted?.replaceAll('""', '"') ?? bare).trim(),
    );
  const at = lines.findIndex((line) => line.split(/[,;\t|]/).filter((cell) => /\w/.test(cell)).length > 1);
  const header = lines[Math.max(0, at)] ?? '';
  const separator = /[,;\t|]/.exec(header.replace(/"[^"]*"/g, ''))?.[0] ?? ',';
  const names = cellsOf(header, separator);
  return lines
    .slice(Math.max(0, at) + 1)
    .flatMap((line) => cellsOf(line, separator).map((cell, column): Setting => [[names[column] ?? ''], cell]))
    .filter(([, cell]) => cell !== '');
}

/** Returns the settings in a file of any usual format. A file with only a key has one, which is named after the file. */
export function parseSettings(path: string, bytes: Buffer): Variables {
  const text =
    bytes.length > MAX_BYTES
      ? ''
      : legacyHookDecode(bytes).replace(/\r\n?/g, '\n').replaceAll('\u00a0', ' ').trim();
  const extension = extname(path);
  const settings: readonly Setting[] = /^(?:[\w+/.:~-]+=*$|-----BEGIN [A-Z ]*PRIVATE)/.test(text)
    ? [[[basename(dirname(path)), basename(path, extension === '.key' ? '' : extension)], text]]
    : ((/^\.(?:json|ya?ml)$/i.test(extension) ? structured(text) : null) ??
      (isTable(path) ? byColumn(text) : lineByLine(text, SCRIPT.test(extension))));
  const variables = new Map<string, string>();
  for (const [at, [keys, value]] of settings.entries()) {
    const name = variableName(keys);
    variables.set(variables.has(name) ? `${at}_${name}` : name, value);
  }
  return Object.fromEntries(variables);
}
