import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { closestMatch } from '../../sim/primitives/values/closest-match.ts';
import type { AnyForm, CommonScenario, FileDiagnostic, ScenarioCatalogue } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';
import { MAX_YAML_BYTES, UnreadableFile, readInputFile } from './input-file.ts';
import { isScenarioPath } from './inputs.ts';
import { unmaskYaml } from '../../platform/secrets/secrets.ts';

/**
 * Reads a scenario by name, or by path if it has a slash or the ending of a YAML file.
 *
 * @throws {CommandError} of kind `scenario`
 */
export function loadScenario(
  nameOrPath: string,
  form: AnyForm,
  catalogue: ScenarioCatalogue,
  directory: string,
): CommonScenario {
  if (isScenarioPath(nameOrPath)) {
    const text = readInputText('scenario', nameOrPath, resolve(directory, nameOrPath));
    const reading = form.read(nameOrPath, withSecrets(nameOrPath, text));
    if ('value' in reading) return reading.value;
    const error = invalidFileError('scenario', nameOrPath, reading.mistakes);
    // An unknown top-level key is probably a setting of a user's system, which the built-in system does not
    // know.
    throw reading.mistakes.some(({ column, message }) => column === 1 && message.includes('the unknown key'))
      ? error.withNote('If this is a scenario of your own system, name its module: system: ./FILE.ts')
      : error;
  }
  const text = catalogue.textOf(nameOrPath);
  if (text !== undefined) return scenarioIn(catalogue.pathOf(nameOrPath), text, form);
  if (existsSync(resolve(directory, nameOrPath))) {
    const message = `there is no scenario '${nameOrPath}': did you mean the file ./${nameOrPath}?`;
    throw new CommandError('scenario', message);
  }
  const nearest = closestMatch(nameOrPath, catalogue.names);
  const hint = nearest === null ? `available: ${catalogue.names.join(', ')}` : `did you mean ${nearest}?`;
  throw new CommandError('scenario', `there is no scenario '${nameOrPath}': ${hint}`);
}

/**
 * Parses the text of a scenario file.
 *
 * @throws {CommandError} of kind `scenario`, with all errors of the file
 */
export function scenarioIn(file: string, text: string, form: AnyForm): CommonScenario {
  const reading = form.read(file, withSecrets(file, text));
  if ('value' in reading) return reading.value;
  throw invalidFileError('scenario', file, reading.mistakes);
}

/**
 * Gives the markers in a scenario the current values of their secrets.
 *
 * @throws {CommandError} of kind `scenario`, with the names of the variables that are missing
 */
export function withSecrets(file: string, masked: string): string {
  const { text, missing } = unmaskYaml(masked);
  if (missing !== null) throw new CommandError('scenario', missing, { position: { file } });
  return text;
}

/** A finding or an error. It names its `file` if the configuration has several. */
export type LocatedDiagnostic = FileDiagnostic & { readonly file?: string };

/** Returns the error for an invalid file: its first problem, with the others as notes. */
export function invalidFileError(
  kind: 'scenario' | 'configuration',
  file: string,
  mistakes: readonly LocatedDiagnostic[],
): CommandError {
  const [first, ...others] = mistakes;
  if (first === undefined) throw new Error(`${file} was rejected without a reason`);
  const { message, line, column } = first;
  return new CommandError(kind, message, {
    position: { file: first.file ?? file, line, column },
    notes: notesOf(file, others),
    mistakes,
  });
}

/** The maximum number of errors that are shown. More than this are usually repetitions of one error. */
const MAX_SHOWN = 20;

/** Formats each error or finding as one line with its position. Those that decide the verdict are all shown, and first. */
export function notesOf(file: string, mistakes: readonly LocatedDiagnostic[]): string[] {
  const shown = [
    ...mistakes.filter(({ incomplete }) => incomplete),
    ...mistakes.filter(({ incomplete }) => incomplete !== true).slice(0, MAX_SHOWN - 1),
  ].map(
    ({ file: own = file, message, line, column, incomplete }) =>
      `${own}:${line}:${column}: ${incomplete === true ? 'incomplete: ' : ''}${message}`,
  );
  const more = mistakes.length - shown.length;
  return more === 0 ? shown : [...shown, `and ${more} more`];
}

/**
 * Reads the text of a scenario or configuration file.
 *
 * @throws {CommandError} if the file cannot be read
 */
export function readInputText(kind: 'scenario' | 'configuration', shown: string, path: string): string {
  try {
    return readInputFile(path, MAX_YAML_BYTES).toString('utf8');
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    const position = { file: shown };
    throw new CommandError(kind, `cannot read the ${kind}: ${error.message}`, { position });
  }
}
