import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CodePoint } from '../../reports/index.ts';
import { instrument } from './instrument.ts';
import { PROBES, Probes } from './probes.ts';
import { programs, valuesOf } from './testing/generated-programs.ts';
import type { Evaluation, ExpectedPoint } from './testing/generated-programs.ts';

/** What a program has done: its calls and conversions in order, and its value or error. */
function behaviourOf(run: (v: Evaluation['v']) => unknown): { log: unknown[]; result: unknown } {
  const log: unknown[] = [];
  try {
    const value = run(valuesOf(log));
    return { log, result: typeof value === 'object' && value !== null ? JSON.stringify(value) : value };
  } catch (error) {
    return { log, result: String(error) };
  }
}

function evaluate(code: string, probes?: Probes): ReturnType<typeof behaviourOf> {
  const compiled = compileFunction(`return ${code}`, ['v', PROBES]) as (...values: unknown[]) => unknown;
  return behaviourOf((v) => compiled(v, probes));
}

/** Instruments a program, and runs it as a node's step. */
function measure(source: string): { behaviour: unknown; points: readonly CodePoint[]; reached: CodePoint[] } {
  const { code, points } = instrument('program.js', source, 0);
  const probes = new Probes(points);
  const behaviour = probes.inStep(() => evaluate(code, probes));
  return { behaviour, points, reached: probes.reached().byNodes.flatMap((index) => points[index] ?? []) };
}

const label = (kind: string, text: string): string =>
  kind === 'function' ? kind : `${kind} ${text.replace(/\s+/g, ' ').slice(0, 60)}`;
const found = (points: readonly CodePoint[]): string[] =>
  points.map(({ kind, text }) => label(kind, text)).sort();
const expected = (points: Iterable<ExpectedPoint>): string[] =>
  Array.from(points, ({ kind, source }) => label(kind, source)).sort();

describe('a generated program', async () => {
  const samples = (await fc.sample(programs, { seed: 1, numRuns: 300 })).map((program) => ({
    program,
    ...measure(program.source),
  }));

  it('evaluates the same expressions in the same order, with the same result', () => {
    for (const { program, behaviour } of samples)
      expect(behaviour, program.source).toEqual(evaluate(program.source));
  });

  it('has the points that it was generated with', () => {
    for (const { program, points } of samples)
      expect(found(points), program.source).toEqual(expected(program.points));
  });

  it('reaches the points that an interpreter reaches', () => {
    for (const { program, behaviour, reached } of samples) {
      const interpreted = new Set<ExpectedPoint>();
      expect(behaviourOf((v) => program.run({ v, reached: interpreted }))).toEqual(behaviour);
      expect(found(reached), program.source).toEqual(expected(interpreted));
    }
    expect(new Set(samples.flatMap(({ reached }) => reached.map(({ kind }) => kind))).size).toBe(9);
  });

  it('reaches no point without the one that it is within', () => {
    for (const { program, points, reached } of samples) {
      const outer = reached.flatMap(({ within }) =>
        within === undefined ? [] : points.slice(within, within + 1),
      );
      expect(
        outer.filter((point) => !reached.includes(point)),
        program.source,
      ).toEqual([]);
    }
  });

  it('has each point on the line where its text starts', () => {
    for (const { program, points } of samples) {
      const lines = program.source.split('\n');
      const misplaced = points.filter(
        ({ kind, line, text }) =>
          kind !== 'function' && lines[line - 1]?.includes(/^[^ …]*/.exec(text)?.[0] ?? '') !== true,
      );
      expect(misplaced, program.source).toEqual([]);
    }
  });
});

it.each([
  ['a directive', `(function () { 'use strict'\n return this === undefined })()`],
  [
    'no semicolons',
    `(() => { let a = v(1,1)\n a++\n if (a > 1) a--\n else a++\n do a++\n while (a < 3)\n return a })()`,
  ],
  ['a label', `(() => { outer: for (const a of [1, 2]) for (;;) { v(a,0); continue outer; } })()`],
  ['an empty function and loop', `(() => { for (let i = 0; v(i,0), i < 2; i++); (function () {})(); })()`],
  ['a generator', `[...(function* () { return (yield 1) < (yield 2) || (yield 3); })()]`],
  [
    'a method as an operand',
    `(() => { const o = { f() { return this === o; } }; return (o.f || o.f)(); })()`,
  ],
  ['a hoisted function', `(() => { return f(); function f(a = v(1,0) || 2) { return a; } })()`],
  ['an object as the body of an arrow', `(() => ({ a: v(1,1) > 0 }))()`],
  ['a template', '(() => `${v(1,1) < 2 ? `a` : `b`}`)()'],
  [
    'the names of functions',
    `(() => { const f = () => 1, o = { g: () => 2 }; return f.name + o.g.name; })()`,
  ],
  [
    'classes',
    `(() => { class A { #a = 1 < 2; get a() { return #a in this && this.#a; } }
      class B extends A { static { v(1,0); } constructor() { super(); v(2,0); } } return new B().a; })()`,
  ],
])('keeps the behaviour of %s', (_name, source) => {
  expect(measure(source).behaviour).toEqual(evaluate(source));
});

it('keeps TypeScript valid', () => {
  const source = `\uFEFF(<T,>(a: T) => {
    enum Size { Small = 1, Large = Small > 0 ? 2 : 3 }
    type Pair = [T, T];
    function same(b: number): number;
    function same(b: unknown) { return b; }
    abstract class Base { abstract f(): void; constructor(readonly c: number) {} }
    class Own extends Base { constructor(private d: number) { super(d); } f() { return this.d! >= <number>a; } }
    return (same(a as number) satisfies number) < Size.Large && new Own(1).f();
  })<number>(1)`;
  const { code, points } = instrument('program.ts', source, 0);
  const compiled = transformSync(code, { loader: 'ts' }).code;
  expect(evaluate(compiled, new Probes(points)).result).toBe(true);
});

it('gives assertions no points', () => {
  const source = `function f(a) {
    if (a < 0 || a > 9) throw new Error(a ? 'large' : 'small');
    assertSmall(a < 5 && a > 1);
    switch (a) { default: throw new Error(); }
  }
  function assertSmall(isSmall) { if (!isSmall) fail(); }`;
  const kinds = new Set(instrument('program.js', source, 0).points.map(({ kind }) => kind));
  expect(kinds).toEqual(new Set(['function', 'statement']));
});

it('gives no point to a literal that cannot decide its chain', () => {
  const { points } = instrument('program.js', '() => [a && {}, b || 0, c || 1]', 0);
  expect(points.slice(1).map(({ text }) => text)).toEqual(['a', 'b', 'c', '1']);
});
