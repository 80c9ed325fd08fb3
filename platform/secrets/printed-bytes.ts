import { MIN_CUT_CHARACTERS } from './cut-ends.ts';
import type { Secret } from './secret-finder.ts';

/** A part of a text that stands for a range of a secret in one of its forms. */
export interface PrintedByte {
  readonly start: number;
  readonly end: number;
  readonly name: string;
  readonly form: 'column' | 'hex';
  readonly from: number;
}

/** Whether a piece of a text has its start and its end. Beside a marker, nothing has been cut. */
export interface Edges {
  readonly start: boolean;
  readonly end: boolean;
}

/** This many bytes of a secret in a row are no chance. */
const MIN_BYTES = 6;
/** Matches what stands between two lists, or where one has been shortened. The codes of colours do not count. */
const LIST_EDGE = /[\]<>{}…]|\.\.\.|(?<!\p{Cc})\[/u;

const NOTATIONS = [
  {
    form: 'column',
    hint: /(?:\d{1,3}(?:\p{Cc}\[39m)?,\s*(?:"\d+": ?|\p{Cc}\[33m)?){2}/u,
    // The indexes of a typed array in JSON and the codes of colours are no bytes. The padding would show a byte's size.
    cell: /(?:(?<=\p{Cc}\[33m)|(?<!\p{Cc}\[)(?: (?=\d\d\b)|\b))\d{1,3}\b(?!":)/gu,
    /** The finder replaces these lists as a whole. */
    plain: /^ ?\d+(?:(?:,\d+)*|(?:, \d+)*)$/,
    radix: 10,
    width: 3,
  },
  {
    form: 'hex',
    hint: /(?:\b(?:[\da-f]{2}){1,2} ){2}/,
    cell: /\b[\da-f]{2}(?=(?:[\da-f]{2})?\b)|(?<=\b[\da-f]{2})[\da-f]{2}\b/g,
    plain: /^..(?: ..)*$/,
    radix: 16,
    width: 2,
  },
] as const;

/** Finds the bytes of secrets that are printed as numbers in any layout, such as the rows of `console.log` or of a hex dump. */
export function findPrintedBytes(
  text: string,
  secrets: readonly Secret[],
  edges: Edges,
): readonly PrintedByte[] {
  const found = new Map<number, PrintedByte>();
  for (const { form, hint, cell, plain, radix, width } of NOTATIONS) {
    if (!hint.test(text)) continue;
    const cells = [...text.matchAll(cell)].filter(([digits]) => !(radix === 10 && /^ ?0\d/.test(digits)));
    const printed = cells.map(([digits]) => String.fromCharCode(Number.parseInt(digits, radix))).join('');
    const isEdge = (at: number): boolean =>
      (at === 0 && edges.start) ||
      (at === cells.length && edges.end) ||
      LIST_EDGE.test(text.slice(cells[at - 1]?.index, cells[at]?.index));
    for (const { name, value } of secrets)
      for (const { at, offset, length } of runsIn(printed, Buffer.from(value).toString('latin1'), isEdge)) {
        const run = cells
          .slice(at, at + length)
          .map(({ index, 0: digits }) => ({ start: index, end: index + digits.length }));
        const isWhole = length === Buffer.byteLength(value);
        if (isWhole && plain.test(text.slice(run[0]?.start, run.at(-1)?.end))) continue;
        run.forEach(({ start, end }, each) => {
          const from = (offset + each + 1) * width - (end - start);
          if (!found.has(end)) found.set(end, { start, end, name, form, from });
        });
      }
  }
  return [...found.values()]
    .sort((a, b) => a.start - b.start)
    .filter(({ start }, at, all) => start >= (all[at - 1]?.end ?? 0));
}

/** Returns where a text has a part of a secret that is long enough, or an end of it that the edge of a list cuts off. */
function runsIn(
  text: string,
  secret: string,
  isEdge: (at: number) => boolean,
): readonly { at: number; offset: number; length: number }[] {
  const runs = [];
  for (let at = 0; at + MIN_CUT_CHARACTERS <= text.length; at += 1) {
    let length = MIN_CUT_CHARACTERS - 1;
    while (at + length < text.length && secret.includes(text.slice(at, at + length + 1))) length += 1;
    const isCut = (size: number): boolean =>
      (isEdge(at) || secret.startsWith(text.slice(at, at + size))) &&
      (isEdge(at + size) || secret.endsWith(text.slice(at, at + size)));
    while (length >= MIN_CUT_CHARACTERS && length < MIN_BYTES && !isCut(length)) length -= 1;
    if (length < MIN_CUT_CHARACTERS) continue;
    runs.push({ at, offset: secret.indexOf(text.slice(at, at + length)), length });
    at += length - 1;
  }
  return runs;
}
