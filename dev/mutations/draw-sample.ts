import { Instrumenter } from '@stryker-mutator/instrumenter';
import { parseSync } from 'oxc-parser';
import seedrandom from 'seedrandom';
import { originalOf, replaceExpression } from './mutation.ts';
import type { Mutation } from './mutation.ts';

/** A source file with its content. */
export interface Source {
  readonly file: string;
  readonly content: string;
}

/**
 * Stryker's mutators that change a decision or a calculation. Its others change the wording of a message, or mostly
 * produce code that the type checker rejects.
 */
const MUTATORS = new Set([
  'ArithmeticOperator',
  'AssignmentOperator',
  'BooleanLiteral',
  'ConditionalExpression',
  'EqualityOperator',
  'LogicalOperator',
  'MethodExpression',
  'Regex',
  'UnaryOperator',
  'UpdateOperator',
]);

/** Matches a line without an expression. It saves the time to parse its file. */
const NO_EXPRESSION = /^\s*(?:$|\/\/|\/?\*|import |readonly |[)\]};,\s]+$)/;

const ignore = (): void => undefined;
const never = (): boolean => false;
const instrumenter = new Instrumenter({
  isTraceEnabled: never,
  isDebugEnabled: never,
  isInfoEnabled: never,
  isWarnEnabled: never,
  isErrorEnabled: never,
  isFatalEnabled: never,
  trace: ignore,
  debug: ignore,
  info: ignore,
  warn: ignore,
  error: ignore,
  fatal: ignore,
});

/**
 * Draws mutations of different lines. Each line that has a mutation is equally likely. The sample is smaller than
 * `count` only if there are too few such lines.
 */
export async function drawSample(
  sources: readonly Source[],
  count: number,
  seed: string,
): Promise<Mutation[]> {
  const random = seedrandom(seed);
  const take = <Item>(items: Item[]): Item[] => items.splice(Math.floor(random() * items.length), 1);
  const lines = sources.flatMap((source) =>
    source.content
      .split('\n')
      .flatMap((text, index) => (NO_EXPRESSION.test(text) ? [] : { source, text, index })),
  );
  const sample: Mutation[] = [];
  while (sample.length < count && lines.length > 0)
    for (const { source, text, index } of take(lines))
      sample.push(...take(await mutationsOf(source, text, index)));
  return sample;
}

async function mutationsOf({ file, content }: Source, text: string, index: number): Promise<Mutation[]> {
  const range = { start: { line: index, column: 0 }, end: { line: index, column: text.length } };
  const { mutants } = await instrumenter.instrument([{ name: file, content, mutate: [range] }], {
    plugins: null,
    excludedMutations: [],
    ignorers: [],
    legacyDecorators: false,
  });
  // Some mutants replace a statement, such as a `case`, which does not parse in parentheses.
  const isExpression = (mutation: Mutation): boolean =>
    parseSync(file, replaceExpression(content, mutation, originalOf(mutation))).errors.length === 0;
  return mutants
    .filter(({ mutatorName, replacement }) => MUTATORS.has(mutatorName) && !replacement.includes('\n'))
    .map(({ location: { start, end }, replacement }) => ({
      file,
      line: index + 1,
      text,
      start: start.column,
      end: end.column,
      replacement,
    }))
    .filter(isExpression);
}
