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
  return textsOf(error, MAX_CAUSES).some((text) =>
    // Unlike `test`, `search` does not depend on a pattern's `lastIndex`.
    patterns.some((pattern) =>
      typeof pattern === 'string' ? text.includes(pattern) : text.search(pattern) >= 0,
    ),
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

/** Whether the text of an error shows faulty code. */
export function isProgrammingError(error: string): boolean {
  return PROGRAMMING_ERROR.test(error);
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
