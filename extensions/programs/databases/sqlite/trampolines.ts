/**
 * The WebAssembly type code for each signature letter: `i` for 32-bit integers and pointers, `j` for 64-bit
 * integers, and `d` for doubles.
 */
const TYPES: Readonly<Record<string, number>> = { i: 0x7f, j: 0x7e, d: 0x7c };

const HEADER = [0x00, 0x61, 0x73, 0x6d, 0x01, 0x00, 0x00, 0x00];
const TYPE_SECTION = 1;
const IMPORT_SECTION = 2;
const EXPORT_SECTION = 7;
const FUNCTION_TYPE = 0x60;
const FUNCTION = 0x00;

/** Encodes an unsigned integer as LEB128. */
function encodeLeb128(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...encodeLeb128(value >>> 7)];
}

function encodeVector(items: readonly (readonly number[])[]): number[] {
  return [...encodeLeb128(items.length), ...items.flat()];
}

function encodeName(value: string): number[] {
  return encodeVector([...Buffer.from(value)].map((byte) => [byte]));
}

function encodeSection(kind: number, items: readonly (readonly number[])[]): number[] {
  const content = encodeVector(items);
  return [kind, ...encodeLeb128(content.length), ...content];
}

/**
 * Builds a WebAssembly module that imports functions from `js` and re-exports them under the same names. As
 * exports, they can be put into the table through which compiled C calls them. `signatures` gives each
 * function's parameter types and, after a colon, its result type, such as `iij:i`.
 */
export function trampolineModule(signatures: Readonly<Record<string, string>>): Uint8Array {
  const functions = Object.entries(signatures).map(([name, signature]) => {
    const [parameters = '', result = ''] = signature.split(':');
    const types = (letters: string): number[] =>
      encodeVector([...letters].map((letter) => [TYPES[letter] ?? 0]));
    return { name: encodeName(name), type: [FUNCTION_TYPE, ...types(parameters), ...types(result)] };
  });
  return Uint8Array.from([
    ...HEADER,
    ...encodeSection(
      TYPE_SECTION,
      functions.map(({ type }) => type),
    ),
    ...encodeSection(
      IMPORT_SECTION,
      functions.map(({ name }, at) => [...encodeName('js'), ...name, FUNCTION, ...encodeLeb128(at)]),
    ),
    ...encodeSection(
      EXPORT_SECTION,
      functions.map(({ name }, at) => [...name, FUNCTION, ...encodeLeb128(at)]),
    ),
  ]);
}
