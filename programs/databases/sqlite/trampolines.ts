/** The letter of a type: a 32-bit integer, which pointers are too, a 64-bit one, a floating-point number. */
const TYPES: Readonly<Record<string, number>> = { i: 0x7f, j: 0x7e, d: 0x7c };

const HEADER = [0x00, 0x61, 0x73, 0x6d, 0x01, 0x00, 0x00, 0x00];
const TYPE_SECTION = 1;
const IMPORT_SECTION = 2;
const EXPORT_SECTION = 7;
const FUNCTION_TYPE = 0x60;
const FUNCTION = 0x00;

/** A length or an index, seven bits a byte. */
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
 * A module of WebAssembly that imports functions from `js` and exports them again, by the same names: as exports, they can be put
 * into a table, through which compiled C calls them. `signatures`: by name, the types of the parameters, and after a colon that
 * of the result, such as `iij:i`.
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
