import { abbreviateGenerated } from '../../../../platform/secrets/positions.ts';
import { noteRow } from '../shared/row-credentials.ts';
import type { Message } from './messages.ts';

/** The size of what follows a column's name in a RowDescription message. */
const COLUMN_BYTES = 18;

/** Formats a parameter or column value as an SQL literal. */
function formatParameter(value: Buffer | null): string {
  if (value === null) return 'null';
  const text = value.toString('utf8');
  // The value is binary, such as a number in binary format.
  if (/[\u0000-\u0008\ufffd]/.test(text)) return '…';
  return /^-?\d+$/.test(text) ? text : `'${text.replaceAll("'", "''")}'`;
}

/** Reads the fields of a message in order. Reading past the end yields zeros and empty strings. */
class FieldReader {
  private readonly body: Buffer;
  private at = 0;

  constructor(body: Buffer) {
    this.body = body;
  }

  text(): string {
    const end = this.body.indexOf(0, this.at);
    const from = this.at;
    this.at = end < 0 ? this.body.length : end + 1;
    return this.body.toString('utf8', from, end < 0 ? undefined : end);
  }

  readUInt16(): number {
    this.at += 2;
    return this.at > this.body.length ? 0 : this.body.readUInt16BE(this.at - 2);
  }

  /** Reads the names in a RowDescription message. */
  columns(): readonly string[] {
    return Array.from({ length: this.readUInt16() }, () => {
      const name = this.text();
      this.at += COLUMN_BYTES;
      return name;
    });
  }

  /** Reads a list of length-prefixed values. */
  values(): readonly (Buffer | null)[] {
    const values: (Buffer | null)[] = [];
    for (let left = this.readUInt16(); left > 0 && this.at + 4 <= this.body.length; left -= 1) {
      const length = this.body.readInt32BE(this.at);
      this.at += 4;
      values.push(length < 0 ? null : this.body.subarray(this.at, this.at + length));
      this.at += Math.max(0, length);
    }
    return values;
  }
}

function fillParameters(text: string, values: readonly string[]): string {
  return text.replace(/\$(\d+)/g, (whole, number) => values[Number(number) - 1] ?? whole);
}

/**
 * Returns the statements that the messages execute, with their parameter values filled in. `prepared` maps
 * statement names to texts, and is updated.
 */
export function statementsIn(
  messages: readonly Message[],
  prepared: Map<string, string> = new Map(),
  fill = fillParameters,
): readonly string[] {
  const statements: string[] = [];
  for (const { kind, body } of messages) {
    const fields = new FieldReader(body);
    if (kind === 'Q') statements.push(fields.text().trim());
    if (kind === 'P') prepared.set(fields.text(), fields.text().trim());
    if (kind !== 'B') continue;
    fields.text();
    const name = fields.text();
    for (let formats = fields.readUInt16(); formats > 0; formats -= 1) fields.readUInt16();
    const values = fields.values().map(formatParameter);
    const text = prepared.get(name);
    statements.push(text === undefined ? `execute ${name} (${values.join(', ')})` : fill(text, values));
  }
  return statements;
}

/** Whether the statement begins a transaction. */
export function beginsTransaction(statement: string): boolean {
  return /^(?:begin|start\s+transaction)\b[^;]*;?$/i.test(statement);
}

/** Whether the statement ends a transaction. A rollback to a savepoint does not. */
export function endsTransaction(statement: string): boolean {
  return /^(?:commit|end|abort|rollback(?!.*\bto\b))\b/i.test(statement);
}

/**
 * Describes the result of each statement in the server's messages: its rows, its command tag or its error.
 */
export function resultsIn(messages: readonly Message[]): readonly string[] {
  const results: string[] = [];
  let rows: string[] = [];
  let columns: readonly string[] | null = null;
  for (const { kind, body } of messages) {
    if (kind === 'T') columns = new FieldReader(body).columns();
    if (kind === 'D') rows.push(formatRow(new FieldReader(body).values(), columns));
    if (kind === 'E') results.push(`the error "${errorField(body, 'M')}"`);
    if (kind !== 'C') continue;
    const tag = new FieldReader(body).text();
    const count = rows.length === 1 ? '1 row' : `${rows.length} rows`;
    if (rows.length > 0) results.push(`${count}: ${rows.join('; ')}`);
    else results.push(tag === 'SELECT 0' ? 'no rows' : tag);
    [rows, columns] = [[], null];
  }
  return results;
}

/** A driver may have a prepared statement described only once, and then any column can hold a credential. */
function formatRow(values: readonly (Buffer | null)[], columns: readonly string[] | null): string {
  const text = values.map(formatParameter).join(', ');
  if (columns === null) return abbreviateGenerated(text);
  noteRow(columns, values);
  return text;
}

/** Describes the notifications in the server's messages. */
export function notificationsIn(messages: readonly Message[]): readonly string[] {
  return messages.flatMap(({ kind, body }) => {
    if (kind !== 'A') return [];
    const fields = new FieldReader(body.subarray(4));
    return [`the notification on ${fields.text()}: '${fields.text()}'`];
  });
}

/** Returns the field of an ErrorResponse message with the given type letter. */
export function errorField(body: Buffer, letter: string): string {
  const fields = body.toString('utf8').split('\0');
  return fields.find((field) => field.startsWith(letter))?.slice(1) ?? '';
}
