import * as fc from 'fast-check';
import type { PointKind } from '../../../reports/index.ts';

/*
 * Generates programs, each with its source, its points, and an interpreter that knows nothing of the transform. A program
 * calls `v(id, at)`, which logs `id` and returns the value at this position of `valuesOf`.
 */

/** A point that the transform must find. `source` is the text of its node, or empty for a function. */
export interface ExpectedPoint {
  readonly kind: PointKind;
  readonly source: string;
}

/** The state of the interpreter. */
export interface Evaluation {
  readonly reached: Set<ExpectedPoint>;
  v(id: number, at: number): unknown;
}

/** A part of a program. */
export interface Fragment<Result> {
  readonly source: string;
  readonly points: readonly ExpectedPoint[];
  run(evaluation: Evaluation): Result;
}

type Expression = Fragment<unknown> & { readonly isLeaf?: true };
/** How a statement ends: normally (null), with `break`, or with a returned value. */
type Completion = null | 'break' | { readonly value: unknown };
type Statement = Fragment<Completion>;

/** The position at which `v` throws. */
const THROWS = 12;

/** Returns the function `v`. Its object logs each conversion, so that an additional one shows. */
export function valuesOf(log: unknown[]): Evaluation['v'] {
  const object = { valueOf: () => (log.push('converted'), 1) };
  const values = [0, 1, 2, 0, 1, 2, '', '1', null, 1n, 2n, object];
  return (id, at) => {
    log.push(id);
    if (at === THROWS) throw new Error(`thrown by ${id}`);
    return values[at];
  };
}

const pointsOf = (...parts: readonly (Fragment<unknown> | null)[]): ExpectedPoint[] =>
  parts.flatMap((part) => part?.points ?? []);
const operand = ({ source, isLeaf }: Expression): string => (isLeaf ? source : `(${source})`);

function leaf(id: number, at: number): Expression {
  return { source: `v(${id},${at})`, isLeaf: true, points: [], run: (evaluation) => evaluation.v(id, at) };
}

function sequence(first: Expression, second: Expression): Expression {
  return {
    source: `${operand(first)},${operand(second)}`,
    points: pointsOf(first, second),
    run: (evaluation) => (first.run(evaluation), second.run(evaluation)),
  };
}

function chain(operator: '&&' | '||' | '??', operands: readonly Expression[], gap: string): Expression {
  const kind = operator === '&&' ? 'operand-false' : 'operand-true';
  const own =
    operator === '??' ? [] : operands.map((each): ExpectedPoint => ({ kind, source: operand(each) }));
  return {
    source: operands.map(operand).join(`${gap}${operator}${gap}`),
    points: [...own, ...pointsOf(...operands)],
    run(evaluation) {
      let value: unknown;
      for (const [at, each] of operands.entries()) {
        value = each.run(evaluation);
        const decides =
          operator === '??' ? value !== null && value !== undefined : Boolean(value) === (operator === '||');
        if (!decides) continue;
        if (own[at] !== undefined) evaluation.reached.add(own[at]);
        break;
      }
      return value;
    },
  };
}

const COMPARE = {
  '<': (a: number, b: number) => a < b,
  '<=': (a: number, b: number) => a <= b,
  '>': (a: number, b: number) => a > b,
  '>=': (a: number, b: number) => a >= b,
};

function comparison(
  operator: keyof typeof COMPARE,
  left: Expression,
  right: Expression,
  gap: string,
): Expression {
  const source = `${operand(left)}${gap}${operator}${gap}${operand(right)}`;
  const [equal, near]: [ExpectedPoint, ExpectedPoint] = [
    { kind: 'equal', source },
    { kind: 'off-by-one', source },
  ];
  const compare = COMPARE[operator];
  return {
    source,
    points: [equal, near, ...pointsOf(left, right)],
    run(evaluation) {
      const [a, b] = [left.run(evaluation), right.run(evaluation)] as [number, number];
      const result = compare(a, b);
      const areNumeric = typeof a === typeof b && ['number', 'bigint'].includes(typeof a);
      if (a === b) evaluation.reached.add(equal);
      if (areNumeric && Math.abs(Number(a - b)) === 1 && result !== compare(0, 0))
        evaluation.reached.add(near);
      return result;
    },
  };
}

/** The test of a branch, whose text is `source`. */
function decision(test: Expression, source: string): Fragment<boolean> {
  const [yes, no]: [ExpectedPoint, ExpectedPoint] = [
    { kind: 'true', source },
    { kind: 'false', source },
  ];
  return {
    source,
    points: [yes, no, ...test.points],
    run(evaluation) {
      const outcome = Boolean(test.run(evaluation));
      evaluation.reached.add(outcome ? yes : no);
      return outcome;
    },
  };
}

function conditional(test: Expression, yes: Expression, no: Expression): Expression {
  const decided = decision(test, operand(test));
  return {
    source: `${decided.source}?${operand(yes)}:${operand(no)}`,
    points: pointsOf(decided, yes, no),
    run: (evaluation) => (decided.run(evaluation) ? yes : no).run(evaluation),
  };
}

/** Adds a point that is reached when the fragment starts. */
function entered<Result>(kind: PointKind, source: string, inner: Fragment<Result>): Fragment<Result> {
  const point = { kind, source };
  return {
    source: inner.source,
    points: [point, ...inner.points],
    run: (evaluation) => (evaluation.reached.add(point), inner.run(evaluation)),
  };
}

const statement = (inner: Statement): Statement => entered('statement', inner.source, inner);

function calledArrow(body: Expression): Expression {
  return entered('function', '', { ...body, source: `(()=>${operand(body)})()` });
}

function calledFunction(body: Statement): Expression {
  return entered('function', '', {
    source: `(function(){${body.source}})()`,
    points: body.points,
    run: (evaluation) => (body.run(evaluation) as { readonly value: unknown } | null)?.value,
  });
}

function list(statements: readonly Statement[], gap: string): Statement {
  return {
    source: statements.map(({ source }) => source).join(gap),
    points: pointsOf(...statements),
    run(evaluation) {
      for (const each of statements) {
        const completion = each.run(evaluation);
        if (completion !== null) return completion;
      }
      return null;
    },
  };
}

const block = (inner: Statement): Statement => ({ ...inner, source: `{${inner.source}}` });

function simple(value: Expression, isReturn: boolean): Statement {
  return statement({
    source: isReturn
      ? `return${value.source.startsWith('(') ? '' : ' '}${value.source};`
      : `${value.source};`,
    points: value.points,
    run(evaluation) {
      const result = value.run(evaluation);
      return isReturn ? { value: result } : null;
    },
  });
}

function ifElse(test: Expression, yes: Statement, no: Statement | null): Statement {
  const decided = decision(test, test.source);
  return statement({
    source: `if(${test.source})${yes.source}${no === null ? '' : `else ${no.source}`}`,
    points: pointsOf(decided, yes, no),
    run: (evaluation) => (decided.run(evaluation) ? yes : no)?.run(evaluation) ?? null,
  });
}

function loop(times: number, body: Statement): Statement {
  return statement({
    source: `for(const _ of Array(${times}))${body.source}`,
    points: body.points,
    run: (evaluation) => list(Array<Statement>(times).fill(body), '').run(evaluation),
  });
}

const BREAK: Statement = { source: 'break;', points: [], run: () => 'break' };

/** A `switch` with the cases 0, 1 and so on, which fall through unless they break. */
function cases(value: Expression, bodies: readonly (readonly [Statement, boolean])[]): Statement {
  const clauses = bodies.map(([body, breaks], at) => {
    const whole = list(breaks ? [body, statement(BREAK)] : [body], '');
    return entered('case', String(at), { ...whole, source: `case ${at}:${whole.source}` });
  });
  return statement({
    source: `switch(${value.source}){${list(clauses, '').source}}`,
    points: pointsOf(value, ...clauses),
    run(evaluation) {
      const chosen = value.run(evaluation);
      const completion = typeof chosen === 'number' ? list(clauses.slice(chosen), '').run(evaluation) : null;
      return completion === 'break' ? null : completion;
    },
  });
}

function tryCatch(body: Statement, handler: Statement): Statement {
  return statement({
    source: `try${body.source}catch${handler.source}`,
    points: pointsOf(body, handler),
    run(evaluation) {
      try {
        return body.run(evaluation);
      } catch {
        return handler.run(evaluation);
      }
    },
  });
}

const gap = fc.constantFrom('', ' ', '\n', '\r\n', '/* < é😀 */', '// &&\n');
const position = fc.oneof({ weight: 30, arbitrary: fc.nat(THROWS - 1) }, fc.constant(THROWS));
const call = fc.tuple(fc.nat(999), position).map((parts) => leaf(...parts));

function expressions(depth: number): fc.Arbitrary<Expression> {
  if (depth === 0) return call;
  const inner = expressions(depth - 1);
  const operands = fc.array(inner, { minLength: 2, maxLength: 3 });
  return fc.oneof(
    call,
    fc.tuple(inner, inner).map((parts) => sequence(...parts)),
    fc.tuple(fc.constantFrom('&&', '||', '??'), operands, gap).map((parts) => chain(...parts)),
    fc.tuple(fc.constantFrom('<', '<=', '>', '>='), inner, inner, gap).map((parts) => comparison(...parts)),
    fc.tuple(inner, inner, inner).map((parts) => conditional(...parts)),
    inner.map(calledArrow),
  );
}

function statementLists(depth: number): fc.Arbitrary<Statement> {
  const value = expressions(2);
  const isReturn = fc.nat(3).map((draw) => draw === 3);
  const plain = fc.tuple(value, isReturn).map((parts) => simple(...parts));
  const listOf = (item: fc.Arbitrary<Statement>): fc.Arbitrary<Statement> =>
    fc.tuple(fc.array(item, { minLength: 1, maxLength: 3 }), gap).map((parts) => list(...parts));
  if (depth === 0) return listOf(plain);
  const inner = statementLists(depth - 1);
  const body = fc.oneof(plain, inner.map(block));
  const clauses = fc.array(fc.tuple(inner, fc.boolean()), { maxLength: 3 });
  return listOf(
    fc.oneof(
      plain,
      inner.map((each) => simple(calledFunction(each), false)),
      fc.tuple(value, body, fc.option(body, { freq: 2 })).map((parts) => ifElse(...parts)),
      fc.tuple(fc.nat(2), body).map((parts) => loop(...parts)),
      fc.tuple(value, clauses).map((parts) => cases(...parts)),
      fc.tuple(inner.map(block), inner.map(block)).map((parts) => tryCatch(...parts)),
    ),
  );
}

/** Programs that consist of one expression, which calls a function. */
export const programs: fc.Arbitrary<Fragment<unknown>> = statementLists(2).map(calledFunction);
