import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { isMap, isSeq } from 'yaml';
import type { Document } from 'yaml';
import { CommandError } from '../../runner/host/command-error.ts';
import { writeFileWhole } from '../../runner/files/output-file.ts';
import { invalidFileError, readInputText } from '../../runner/files/scenario-loader.ts';
import { loadYaml } from '../../sim/format/yaml/load-yaml.ts';
import { unmaskText } from '../../platform/secrets/secrets.ts';

const KEYS = ['accept', 'ignore', 'prefix', 'requireComplete'] as const;

/** The settings of `check.yaml`: which findings a team accepts, and which data it ignores. */
export interface Accepted {
  /** The causes and gaps that do not count against the check. The id of a finding stands for all causes that it may have. */
  readonly accept: readonly string[];
  /** Tables, and columns as `table.column`, that are not compared. */
  readonly ignore: readonly string[];
  /**
   * The prefix that the service's routes have and the tests' paths lack, such as `/api`. Null means that it
   * is guessed.
   */
  readonly prefix: string | null;
  /** Whether an incomplete check fails. */
  readonly requiresComplete: boolean;
}

/** Returns the path of `check.yaml`, which is in the folder of the system's module. */
export function acceptFileOf(system: string): string {
  return join(dirname(system), 'check.yaml');
}

/**
 * Reads `check.yaml`. A missing file gives the defaults.
 *
 * @throws {CommandError} of kind `configuration` if the file is invalid
 */
export function readAcceptFile(file: string, directory: string): Accepted {
  const values = (documentOf(file, directory).toJS() ?? {}) as Readonly<Record<string, unknown>>;
  const fault = (message: string): CommandError =>
    new CommandError('configuration', message, { position: { file } });
  const unknown = Object.keys(values).find((key) => !KEYS.some((known) => known === key));
  if (unknown !== undefined) throw fault(`unknown key '${unknown}'; available: ${KEYS.join(', ')}`);
  /** An entry is `{ failure, reason }` as in a system, or only its `failure`. */
  const failureOf = (entry: unknown): unknown => {
    const { failure, reason, ...others } = Object(entry) as Readonly<Record<string, unknown>>;
    if (typeof failure !== 'string') return entry;
    const [field] = Object.keys(others);
    if (field !== undefined)
      throw fault(`an entry of accept has no field '${field}'; available: failure, reason`);
    if (typeof reason !== 'string' || reason.trim() === '')
      throw fault(`an entry of accept needs a reason: say why '${failure}' is accepted`);
    return failure;
  };
  const listOf = (key: (typeof KEYS)[number], textOf = (item: unknown) => item): readonly string[] => {
    const given = values[key] ?? [];
    const list = Array.isArray(given) ? given.map(textOf) : given;
    if (Array.isArray(list) && list.every((item) => typeof item === 'string')) return list.map(unmaskText);
    throw fault(
      `${key} must be a list of strings${key === 'accept' ? ' or of { failure, reason }' : ''}; put quotes around one that contains ': '`,
    );
  };
  const { prefix = null, requireComplete = false } = values;
  if (typeof requireComplete !== 'boolean') throw fault('requireComplete must be true or false');
  if (prefix !== null && (typeof prefix !== 'string' || !/^(?:\/[\w.~-]+)+$/.test(prefix)))
    throw fault('prefix must be a path such as /api/v2');
  return {
    accept: listOf('accept', failureOf),
    ignore: listOf('ignore'),
    prefix,
    requiresComplete: requireComplete,
  };
}

/** Adds entries to `accept`, and keeps the file's comments. */
export function addToAcceptFile(file: string, directory: string, ids: readonly string[]): void {
  const document = documentOf(file, directory);
  if (!isSeq(document.get('accept', true))) document.set('accept', document.createNode([]));
  for (const id of ids) document.addIn(['accept'], id);
  writeFileWhole(resolve(directory, file), document.toString({ lineWidth: 0, singleQuote: true }));
}

function documentOf(file: string, directory: string): Document {
  const path = resolve(directory, file);
  const text = existsSync(path) ? readInputText('configuration', file, path) : '';
  const loaded = loadYaml(text, 'configuration');
  if ('mistakes' in loaded) throw invalidFileError('configuration', file, loaded.mistakes);
  const { document, value } = loaded;
  if (value === null) document.contents = document.createNode({});
  if (isMap(document.contents)) return document;
  throw new CommandError('configuration', `it must be a map with the keys ${KEYS.join(', ')}`, {
    position: { file },
  });
}
