/*
 * A list of bytes that has a secret is stored as a string, because a marker is no number:
 *
 *   "((bytes:1,((secret:NAME:bytes)),2))"   a list, such as the data of a Buffer
 *   "((Uint8Array:((secret:NAME:bytes))))"  a typed array of a trace
 */

const LIST = /\[\s*\d{1,3}(?:\s*,\s*\d{1,3}){2,}\s*\]/g;
const TYPED = /\{"\$":"Uint8Array","of":"\(\(bytes:([^"]*)"\}/g;
const RESOLVED = String.raw`\(\((bytes|Uint8Array):([\d,]+)\)\)`;
const RESOLVED_TEXT = new RegExp(`^${RESOLVED}$`);
const RESOLVED_LITERALS = new RegExp(`"${RESOLVED}"`, 'g');

/** Returns the string literal that stands for numbers with a secret, or null if they have none. */
export function maskedList(numbers: string, mask: (text: string) => string): string | null {
  const masked = mask(numbers);
  return masked === numbers ? null : `"((bytes:${masked}))"`;
}

/** Masks the lists in a part of a JSON text that has no string. */
export function maskLists(json: string, mask: (text: string) => string): string {
  return json.length < 7
    ? json
    : json.replace(LIST, (list) => maskedList(list.replace(/[^\d,]/g, ''), mask) ?? list);
}

/** Turns the typed arrays whose list has been masked into strings, which a trace's parser leaves alone. */
export function withMaskedArrays(json: string): string {
  return json.replace(TYPED, '"((Uint8Array:$1"');
}

/** Turns the strings of lists in JSON or YAML into lists again, after their markers have been resolved. */
export function withLists(text: string): string {
  return text.replace(RESOLVED_LITERALS, (_, kind: string, numbers: string) =>
    kind === 'bytes' ? `[${numbers}]` : `{"$":"Uint8Array","of":[${numbers}]}`,
  );
}

/** Returns the list that a resolved string stands for, or else the string. */
export function listOrText(text: string): unknown {
  const [, kind, numbers] = RESOLVED_TEXT.exec(text) ?? [];
  const list = numbers?.split(',').map(Number);
  return list === undefined ? text : kind === 'bytes' ? list : Uint8Array.from(list);
}
