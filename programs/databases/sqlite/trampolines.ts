/** The letter of a type: a 32-bit integer, which pointers are too, a 64-bit one, a floating-point number. */
const TYPES: Readonly<Record<string, number>> = { i: 0x7f, j: 0x7e, d: 0x7c };

const HEADER = [0x00, 0x61, 0x73, 0x6d, 0x01, 0x00, 0x00, 0x00];
const TYPE_SECTION = 1;
const IMPORT_SECTION = 2;
const EXPORT_SECTION = 7;
const FUNCTION_TYPE = 0x60;
const FUNCTION = 0x00;

/** A length or an index, seven bits a byte. */
function number(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...number(value >>> 7)];
}

function list(items: readonly (readonly number[])[]): number[] {
  return [...number(items.length), ...items.flat()];
}

function text(value: string): number[] {
  return list([...Buffer.from(value)].map((byte) => [byte]));
}

function section(kind: number, items: readonly (readonly number[])[]): number[] {
  const content = list(items);
  return [kind, ...number(content.length), ...content];
}

/**
 * A module of WebAssembly that imports functions from `js` and exports them again, by the same names: as exports, they can be put
 * into a table, through which compiled C calls them. `signatures`: by name, the types of the parameters, and after a colon that
 * of the result, such as `iij:i`.
 */
export function trampolineModule(signatures: Readonly<Record<string, string>>): Uint8Array {
  const functions = Object.entries(signatures).map(([name, signature]) => {
    const [parameters = '', result = ''] = signature.split(':');
    const types = (letters: string): number[] => list([...letters].map((letter) => [TYPES[letter] ?? 0]));
    return { name: text(name), type: [FUNCTION_TYPE, ...types(parameters), ...types(result)] };
  });
  return Uint8Array.from([
    ...HEADER,
    ...section(
      TYPE_SECTION,
      functions.map(({ type }) => type),
    ),
    ...section(
      IMPORT_SECTION,
      functions.map(({ name }, at) => [...text('js'), ...name, FUNCTION, ...number(at)]),
    ),
    ...section(
      EXPORT_SECTION,
      functions.map(({ name }, at) => [...name, FUNCTION, ...number(at)]),
    ),
  ]);
}
