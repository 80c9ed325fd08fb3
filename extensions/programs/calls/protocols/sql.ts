import { classify } from './classify-sql.ts';
import { statementsOf } from '../../databases/shared/sql-statement.ts';
import type { Statement } from '../../databases/shared/sql-statement.ts';
import { POSTGRES } from '../../databases/shared/sql-tokens.ts';
import type { Syntax } from '../../databases/shared/sql-tokens.ts';
import { withParseCache } from './parse-cache.ts';
import { ANY_TABLE } from './protocol.ts';
import type { Operation } from './protocol.ts';

/** Returns the name of a table without its schema and quotes, in lower case. */
export function plainTableName(name: string): string {
  return name.replace(/^.*\.|["`]/g, '').toLowerCase();
}

/**
 * Describes the statements that a client sends together as one operation. A driver's own housekeeping is left out, and
 * the result is null if there is nothing else.
 */
export function sqlOperation(sql: string | readonly string[], syntax: Syntax = POSTGRES): Operation | null {
  const counted = [sql].flat().flatMap((text) => countedIn(text, syntax));
  if (counted.length === 0) return null;
  const tables = (use: 'reads' | 'writes'): readonly string[] => [
    ...new Set(
      counted.flatMap((each) =>
        each.kind === 'access' ? each[use].map(plainTableName) : each.kind === 'unknown' ? ANY_TABLE : [],
      ),
    ),
  ];
  const ends = (['commit', 'rollback'] as const).find((end) => counted.some(({ kind }) => kind === end));
  return {
    text: counted.map(({ text }) => text).join('; '),
    shape: counted.map(({ shape }) => shape).join('; '),
    reads: tables('reads'),
    writes: tables('writes'),
    onlyInserts: counted.every((each) =>
      each.kind === 'access' ? each.isPlainInsert || each.writes.length === 0 : each.kind !== 'unknown',
    ),
    ...(ends !== undefined && { ends }),
  };
}

const countedIn = withParseCache((sql, syntax) =>
  statementsOf(sql, syntax).flatMap((statement) => {
    const classified = classify(statement);
    return classified.kind === 'housekeeping'
      ? []
      : { ...classified, text: textOf(statement), shape: shapeOf(statement) };
  }),
);

const withoutBackticks = (text: string): string => (/^`\w+`$/.test(text) ? text.slice(1, -1) : text);

function textOf(statement: Statement): string {
  return statement.format(({ text }) => withoutBackticks(text)).replace(/\s+/g, ' ');
}

/** Replaces each value, and each list of values, by `?`. The word `…` stands for a binary parameter. */
function shapeOf(statement: Statement): string {
  return statement
    .format(({ kind, key, text }, at) =>
      kind === 'string' ||
      kind === 'number' ||
      key === 'null' ||
      key === '…' ||
      statement.key(at - 1) === 'savepoint'
        ? '?'
        : withoutBackticks(text),
    )
    .replace(/-?\?(?:, ?-?\?)*/g, '?')
    .toLowerCase();
}
