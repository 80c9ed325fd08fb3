import { hash } from 'node:crypto';
import { looksGenerated } from './recognise.ts';

/*
 * A locator finds a credential again in a text of any format, such as source code, CSV or a shell script. It is also
 * the name of a variable that can stand in for that text:
 *
 *   KEY_7C1_20_3FA    a digest of the word before the value, the value's length, and a digest of the value
 *
 * The digest of a readable value is too short to confirm the guess of a password. Other words of a project therefore
 * share it, and the word before the value tells them apart.
 */

const LOCATOR = /^KEY_([\dA-F]{3})_(\d+)_([\dA-F]{3,})$/;
const DIGITS = { word: 3, readable: 3, generated: 8 };

/** The ways in which formats delimit a value. */
const VALUES = [
  /(?<=(["'`]))[^"'`\\\r\n]{6,}(?=\1)/g,
  /(?<=")[^"\\\r\n]{6,}(?=")/g,
  /[^\s"'`<>\\,;|]{6,}/g,
  /[\w+/.~%-]{6,}(?:=+(?![\w+/]))?/g,
  /[\w~%-]{6,}/g,
  /(?<=[=:])[^\s"'`]{6,}/g,
  /(?<=:)[^\s"'`@/]{6,}(?=@)/g,
  /[^\r\n\t,;]{6,}/g,
  /(?<=')[^'\\\r\n]{6,}(?=')/g,
  /(?<==)[^\s"'`&]{6,}/g,
  /(?<=\t)[^\r\n]{6,}/g,
];

interface Candidate {
  readonly value: string;
  /** Returns the digest of the word before the value, and of the way in which it is delimited. */
  readonly context: () => string;
}

const digestOf = (text: string, digits: number): string =>
  hash('sha256', text).slice(0, digits).toUpperCase();

function candidatesIn(text: string): readonly Candidate[] {
  return VALUES.flatMap((pattern, kind) =>
    Array.from(text.matchAll(pattern), ({ 0: value, index }) => ({
      value,
      context: () =>
        digestOf(
          `${kind} ${text
            .slice(Math.max(0, index - 80), index)
            .match(/\w+/g)
            ?.at(-1)}`,
          DIGITS.word,
        ),
    })),
  );
}

function soleValue(candidates: readonly Candidate[]): string | undefined {
  const values = new Set(candidates.map(({ value }) => value));
  return values.size === 1 ? candidates[0]?.value : undefined;
}

/** Whether the name in a marker is a locator. */
export const isLocator = (name: string): boolean => LOCATOR.test(name);

/** Returns the locator of a value in a text. Returns null if the text has it nowhere, or only within a longer word. */
export function locatorOf(value: string, text: string): string | null {
  if (!text.includes(value)) return null;
  const candidates = candidatesIn(text).filter((each) => each.value.length === value.length);
  const context = candidates.find((each) => each.value === value)?.context();
  if (context === undefined) return null;
  let digits = looksGenerated(value) ? DIGITS.generated : DIGITS.readable;
  const isAlike = (other: Candidate): boolean =>
    other.value !== value && digestOf(other.value, digits) === digestOf(value, digits);
  while (candidates.some(isAlike)) digits += 1;
  return `KEY_${context}_${value.length}_${digestOf(value, digits)}`;
}

/**
 * Returns the value of a locator. `text` is the one that it was made for. The value may since have moved, also to one
 * of the `others`. The text at its old position is never used instead, because that may be any text.
 */
export function locate(locator: string, text: string, others: () => readonly string[]): string | undefined {
  const [, context, length, digest = ''] = LOCATOR.exec(locator) ?? [];
  const matchesIn = (each: string): readonly Candidate[] =>
    candidatesIn(each).filter(
      (candidate) =>
        candidate.value.length === Number(length) &&
        digestOf(candidate.value, digest.length) === digest &&
        (digest.length >= DIGITS.generated || candidate.context() === context),
    );
  return soleValue(matchesIn(text)) ?? soleValue(others().flatMap(matchesIn));
}
