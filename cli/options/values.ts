import { MAX_SEED, parseSeed } from '../../reports/seed.ts';
import type { Seed } from '../../reports/index.ts';
import { isSystemPath, pathOfModule } from '../../runner/files/system-path.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { trimInvisible } from '../../runner/host/option-values.ts';
import { closestMatch } from '../../sim/primitives/values/closest-match.ts';

/** Parses the value of `--seed`. */
export function seedValue(given: string): Seed {
  const text = trimInvisible(given);
  if (text === '')
    throw new CommandError('usage', '--seed was given an empty string; omit the value for a random seed');
  return parseSeed(text);
}

/** Parses the value of `--seeds`, an inclusive range of integers. */
export function seedRangeValue(text: string): { from: number; to: number } {
  const parts = /^(.*)\.\.(.*)$/.exec(trimInvisible(text));
  const [from, to] = [parts?.[1] ?? '', parts?.[2] ?? ''].map((end) => parseSeed(trimInvisible(end)));
  if (typeof from !== 'number' || typeof to !== 'number') {
    throw new CommandError(
      'usage',
      `--seeds takes a range of integers from 0 to ${MAX_SEED} such as 1..1000, not '${text}'`,
    );
  }
  if (from > to) {
    throw new CommandError(
      'usage',
      `--seeds ${text} is empty: the first seed is greater than the last; try ${to}..${from}`,
    );
  }
  return { from, to };
}

/** Parses an integer option within a range. */
export function integerValue(option: string, text: string, min: number, max: number): number {
  const digits = trimInvisible(text);
  const value = /^\d{1,15}$/.test(digits) ? Number(digits) : NaN;
  if (!(value >= min && value <= max)) {
    throw new CommandError('usage', `${option} takes an integer from ${min} to ${max}, not '${text}'`);
  }
  return value;
}

/** Parses an option that is a comma-separated list of distinct names. */
export function nameListValue(option: string, text: string): string[] {
  const names = text.split(',').map(trimInvisible);
  if (names.includes('')) {
    throw new CommandError('usage', `${option} takes comma-separated names, such as a,b, not '${text}'`);
  }
  const twice = names.find((name, at) => names.indexOf(name) !== at);
  if (twice !== undefined) {
    throw new CommandError('usage', `${option} names ${twice} twice: name it once`);
  }
  return names;
}

/** Validates an option that names a file or a directory. */
export function pathValue(option: string, text: string): string {
  if (text === '' || text.includes('\0'))
    throw new CommandError('usage', `${option} takes a path, not '${text}'`);
  return text;
}

/** Validates a repeatable option of which a command takes only one path. */
export function onlyPathValue(option: string, [text = '', ...others]: readonly string[]): string {
  if (others.length > 0) throw new CommandError('usage', `${option} is given twice`);
  return pathValue(option, text);
}

/** Parses the value of `--system`, the path of a module. */
export function systemValue(text: string): string {
  const path = pathValue('--system', text);
  if (isSystemPath(path)) return pathOfModule(path);
  throw new CommandError(
    'usage',
    `--system takes the path of a TypeScript or JavaScript module, such as ./lock.ts, not '${text}'`,
  );
}

/** Parses an optional argument that must be one of `choices`. Returns null if it was omitted. */
export function oneOf<T extends string>(
  command: string,
  choices: readonly T[],
  given: string | undefined,
): T | null {
  if (given === undefined) return null;
  const known = choices.find((each) => each === given);
  if (known !== undefined) return known;
  const nearest = closestMatch(given, choices);
  const hint = nearest === null ? '' : `; did you mean ${nearest}?`;
  throw new CommandError('usage', `${command} takes ${choices.join(', ')} or nothing, not '${given}'${hint}`);
}

/** Returns the error for `--scenario` together with `--system`, which says what to use instead. */
export function scenarioWithSystemError(): CommandError {
  return new CommandError('usage', '--scenario cannot be used with --system', {
    notes: ['A scenario file names its system itself (system:), so --scenario FILE is enough.'],
  });
}
