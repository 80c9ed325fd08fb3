/** The name under which a module exports its counter. */
export const JUMP_COUNTER = 'jumps';

const HEADER_BYTES = 8;
const SECTION = { globals: 6, exports: 7, code: 10 } as const;
const OP = {
  block: 2,
  loop: 3,
  end: 0x0b,
  setLocal: 0x21,
  getGlobal: 0x23,
  setGlobal: 0x24,
  const64: 0x42,
  add64: 0x7c,
};
const [I64, MUTABLE, GLOBAL_EXPORT] = [0x7e, 1, 3];

/** The instructions with which Go begins a function, in order. Each is optional, and has an operand of one byte. */
const PROLOGUE = [OP.getGlobal, OP.setLocal, OP.block, OP.loop];

/**
 * Adds a counter of calls and jumps to a module that Go has linked. Unlike a clock, it measures the computing of a run in
 * the same way on every machine. The program cannot see it.
 *
 * WebAssembly has no `goto`, so Go wraps each function in one `loop`, and every jump returns to the top of that. One
 * increment after the prologue therefore counts them all.
 */
export function withJumpCounter(module: Uint8Array): Uint8Array {
  const reader = new Reader(module);
  const parts = [reader.bytes(HEADER_BYTES)];
  // Go imports no globals, and their section precedes the other two.
  let counter: readonly number[] = [];
  while (!reader.isAtEnd) {
    const id = reader.number();
    let content = reader.bytes(reader.number());
    if (id === SECTION.globals) {
      counter = encoded(new Reader(content).number());
      content = withEntry(content, [I64, MUTABLE, OP.const64, 0, OP.end]);
    } else if (id === SECTION.exports)
      content = withEntry(content, [
        JUMP_COUNTER.length,
        ...Buffer.from(JUMP_COUNTER),
        GLOBAL_EXPORT,
        ...counter,
      ]);
    else if (id === SECTION.code)
      content = afterEachPrologue(
        content,
        Uint8Array.of(OP.getGlobal, ...counter, OP.const64, 1, OP.add64, OP.setGlobal, ...counter),
      );
    parts.push(Uint8Array.of(id, ...encoded(content.length)), content);
  }
  return Buffer.concat(parts);
}

/** Appends an entry to a section, which begins with the number of its entries. */
function withEntry(section: Uint8Array, entry: readonly number[]): Uint8Array {
  const reader = new Reader(section);
  const count = encoded(reader.number() + 1);
  return Uint8Array.from([...count, ...section.subarray(reader.at), ...entry]);
}

function afterEachPrologue(section: Uint8Array, instructions: Uint8Array): Uint8Array {
  const reader = new Reader(section);
  const parts: Uint8Array[] = [Uint8Array.from(encoded(reader.number()))];
  while (!reader.isAtEnd) {
    const body = reader.bytes(reader.number());
    const end = endOfPrologue(body);
    const size = Uint8Array.from(encoded(body.length + instructions.length));
    parts.push(size, body.subarray(0, end), instructions, body.subarray(end));
  }
  return Buffer.concat(parts);
}

function endOfPrologue(body: Uint8Array): number {
  const reader = new Reader(body);
  // Each group of local variables has a size and a type.
  for (let numbers = 2 * reader.number(); numbers > 0; numbers -= 1) reader.number();
  return PROLOGUE.reduce((at, instruction) => (body[at] === instruction ? at + 2 : at), reader.at);
}

/** Encodes a number as unsigned LEB128. */
function encoded(value: number): readonly number[] {
  return value < 0x80 ? [value] : [0x80 | (value & 0x7f), ...encoded(value >>> 7)];
}

class Reader {
  at = 0;
  private readonly content: Uint8Array;

  constructor(content: Uint8Array) {
    this.content = content;
  }

  get isAtEnd(): boolean {
    return this.at >= this.content.length;
  }

  /** Reads a number in unsigned LEB128. */
  number(): number {
    const byte = this.content[this.at] ?? 0;
    this.at += 1;
    return byte < 0x80 ? byte : byte - 0x80 + 0x80 * this.number();
  }

  bytes(length: number): Uint8Array {
    this.at += length;
    return this.content.subarray(this.at - length, this.at);
  }
}
