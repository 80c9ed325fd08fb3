import type { EncodedSecret, Occurrence } from './secret-finder.ts';

/** Fewer characters are too often a secret's by chance, and then their marker would disclose them. */
export const MIN_CUT_CHARACTERS = 3;

const ELLIPSES = /['"]? ?(?:…|\.\.\.) ?/g;

/** Finds the first characters of a secret before an ellipsis, and the last after one, if they are too few for the index. */
export function cutEndsIn(text: string, secrets: readonly EncodedSecret[]): readonly Occurrence[] {
  const found: Occurrence[] = [];
  const add = (occurrence: Occurrence | undefined): void => {
    if (occurrence !== undefined && occurrence.start >= (found.at(-1)?.end ?? 0)) found.push(occurrence);
  };
  for (const { index: end, 0: ellipsis } of text.matchAll(ELLIPSES)) {
    const start = end + ellipsis.length;
    add(
      longest(secrets, (secret, length) =>
        end >= length &&
        text[end - length] === secret.text[0] &&
        secret.text.startsWith(text.slice(end - length, end))
          ? { secret, start: end - length, end, offset: 0 }
          : undefined,
      ),
    );
    // Node cuts only the end of a text with three dots, and a name after them is the spread syntax of a page's script.
    if (!ellipsis.includes('…')) continue;
    add(
      longest(secrets, (secret, length) =>
        text[start + length - 1] === secret.text.at(-1) &&
        secret.text.endsWith(text.slice(start, start + length))
          ? { secret, start, end: start + length, offset: secret.text.length - length }
          : undefined,
      ),
    );
  }
  return found;
}

function longest(
  secrets: readonly EncodedSecret[],
  match: (secret: EncodedSecret, length: number) => Occurrence | undefined,
): Occurrence | undefined {
  let best: Occurrence | undefined;
  for (const secret of secrets) {
    const shortest = Math.max(
      MIN_CUT_CHARACTERS,
      Math.floor((MIN_CUT_CHARACTERS - 1) * secret.expansion) + 1,
    );
    for (let length = shortest; length < secret.minFragment; length += 1)
      if (best === undefined || length > best.end - best.start) best = match(secret, length) ?? best;
  }
  return best;
}
