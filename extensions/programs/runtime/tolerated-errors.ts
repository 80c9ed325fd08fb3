import type { ProgramRecord } from '../../../sim/index.ts';
import { thrownText } from '../../../sim/primitives/values/thrown-text.ts';

/** The uncaught errors that a program may end with: parts of their texts, or patterns. */
export type ToleratedErrors = readonly (string | RegExp)[];

/** The max depth to which the causes of an error are searched. They may form a cycle. */
const MAX_CAUSES = 5;

/** Validates the option `tolerate` of the named function. @throws {TypeError} if it is invalid */
export function checkTolerated(caller: string, tolerate: unknown): void {
  const isPattern = (each: unknown): boolean =>
    each instanceof RegExp || (typeof each === 'string' && each !== '');
  if (tolerate !== undefined && !(Array.isArray(tolerate) && tolerate.every(isPattern)))
    throw new TypeError(
      `${caller}: tolerate must be a list of texts or regular expressions, such as ['ECONNREFUSED']`,
    );
}

/** Whether a pattern matches the name and message or the code of an error, or of one of its causes. */
export function isTolerated(error: unknown, patterns: ToleratedErrors): boolean {
  return textsOf(error, MAX_CAUSES).some((text) => patterns.some((pattern) => matches(text, pattern)));
}

/** Matches the names of variables and properties in V8's messages. */
const NAMES_IN_CODE = /'[^']*'|\S+(?= is not )/g;

/** A word such as `connect` does not declare faulty code that merely has it in a name, unless the pattern is that whole name. */
function matches(text: string, pattern: string | RegExp): boolean {
  if (typeof pattern === 'string' && /^exit code \d+$/.test(pattern))
    return new RegExp(`${pattern}\\b`).test(text);
  // The copy has no `lastIndex` from an earlier search.
  const found =
    typeof pattern === 'string'
      ? text.includes(pattern)
        ? pattern
        : undefined
      : new RegExp(pattern).exec(text)?.[0];
  if (found === undefined) return false;
  const [message = ''] = text.split('\n', 1);
  const isWholeName =
    found === (typeof pattern === 'string' ? pattern : pattern.source) &&
    message.split(/[\s']/).includes(found);
  return (
    !isEngineError(message) ||
    isWholeName ||
    /\s/.test(found) ||
    message.replace(NAMES_IN_CODE, '').includes(found)
  );
}

function textsOf(error: unknown, depth: number): readonly string[] {
  const { code, cause, errors } = Object(error) as { code?: unknown; cause?: unknown; errors?: unknown };
  const causes =
    depth === 0
      ? []
      : [cause, Array.isArray(errors) ? errors : []].flat().filter((each) => each !== undefined);
  return [
    thrownText(error),
    ...(typeof code === 'string' ? [code] : []),
    ...causes.flatMap((each) => textsOf(each, depth - 1)),
  ];
}

/** The errors that the runtimes raise for faulty code. `fetch` reports a network error as a TypeError too. */
const PROGRAMMING_ERROR =
  /\b(?:TypeError: (?!fetch failed|terminated)|ReferenceError: |AssertionError\b|panic: runtime error: )/;

/** The messages with which V8 reports faulty code. */
const ENGINE_ERROR =
  /\bCannot (?:read|set|destructure) propert|\bis not (?:a function|a constructor|defined|iterable)$/;

/** Whether a message, which may lack the name of its error, is one of those. */
export function isEngineError(message: string): boolean {
  return ENGINE_ERROR.test(message);
}

/** Whether the text of an error shows faulty code. */
export function isProgrammingError(error: string): boolean {
  return PROGRAMMING_ERROR.test(error) || isEngineError(error);
}

/** The first line of an error, and where it was thrown. */
export type ErrorSummary = NonNullable<ProgramRecord['lastError']>;

/** Extracts the first line and the first source location from a logged error. */
export function parseLoggedError(text: string): ErrorSummary {
  const [message = ''] = text.split('\n', 1);
  const [, place = null] = /\n\s+at (?:.*\()?([^()\s]+:\d+:\d+)\)?/.exec(text) ?? [];
  return { message, place };
}

/** Formats an error with its location. */
export function formatError({ message, place }: ErrorSummary): string {
  return place === null ? message : `${message} (${place})`;
}
