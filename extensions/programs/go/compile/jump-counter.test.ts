import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withJumpCounter } from './jump-counter.ts';

/** Go's linker pads sizes too. */
const sized = (bytes: readonly number[]) => [0x80 | (bytes.length & 0x7f), bytes.length >> 7, ...bytes];

/** A module whose function has the shape of Go's. It jumps until its argument is 0, and returns a global's value, 7. */
function moduleWith({
  loadsGlobal,
  hasBlock,
  padding,
}: {
  loadsGlobal: boolean;
  hasBlock: boolean;
  padding: number;
}) {
  const loop = [3, 0x40, ...Array<number>(padding).fill(1), 0x20, 0, 0x41, 1, 0x6b, 0x22, 0, 0x0d, 0, 0x0b];
  const body = [
    1,
    1,
    0x7f,
    ...(loadsGlobal ? [0x23, 0, 0x21, 1] : []),
    ...(hasBlock ? [2, 0x40, ...loop, 0x0b] : loop),
    0x23,
    0,
    0x0b,
  ];
  return Uint8Array.from([
    ...Buffer.from('0061736d01000000', 'hex'),
    ...[1, ...sized([1, 0x60, 1, 0x7f, 1, 0x7f])],
    ...[3, ...sized([1, 0])],
    ...[6, ...sized([1, 0x7f, 1, 0x41, 7, 0x0b])],
    ...[7, ...sized([1, 3, ...Buffer.from('run'), 0, 0])],
    ...[10, ...sized([1, ...sized(body)])],
  ]);
}

const { Instance, Module } = Reflect.get(globalThis, 'WebAssembly') as {
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object) => { exports: { run(rounds: number): number; jumps: { value: bigint } } };
};

it('counts each pass through a function, whatever its prologue and size, and keeps its result', async () => {
  const shapes = fc.record({ loadsGlobal: fc.boolean(), hasBlock: fc.boolean(), padding: fc.nat(200) });
  const property = fc.property(shapes, fc.integer({ min: 1, max: 1000 }), (shape, rounds) => {
    const { exports } = new Instance(new Module(withJumpCounter(moduleWith(shape))));

    expect({ result: exports.run(rounds), jumps: Number(exports.jumps.value) }).toEqual({
      result: 7,
      jumps: rounds,
    });
  });
  await fc.assert(property, { seed: 1 });
});
