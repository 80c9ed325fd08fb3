import { noteRow } from '../shared/row-credentials.ts';
import { shortenStatements } from '../shared/short-statement.ts';
import { COMMAND, parseResponse, parsePackets, rowsOf } from './protocol.ts';
import type { ServerResponse } from './protocol.ts';

/** Removes the backticks around the identifiers of a statement. */
export function unquoteIdentifiers(statement: string): string {
  return statement.replace(/'(?:[^'\\]|\\[^])*'|`(\w+)`/g, (all, name?: string) => name ?? all);
}

const rowCount = (count: number): string => (count === 1 ? '1 row' : `${count} rows`);

/** Formats a statement's result as reports do for all databases: `UPDATE 1`, `1 row: 5`. */
export function formatResult(response: ServerResponse, statement = ''): string {
  if (response.kind === 'error') return `the error ${response.code}: ${response.message}`;
  if (response.kind === 'done') {
    const verb = /^\s*([a-z]+)/i.exec(statement)?.[1]?.toUpperCase() ?? 'OK';
    if (/^(INSERT|UPDATE|DELETE|REPLACE)$/.test(verb)) return `${verb} ${response.changed}`;
    return response.changed === 0 ? verb : `${verb} for ${rowCount(response.changed)}`;
  }
  const [row, ...others] = response.rows;
  const count = rowCount(response.rows.length);
  // The rows of a prepared statement are binary and begin with 0.
  if (row === undefined || row[0] === 0 || others.length > 0) return count;
  const [fields = {}] = rowsOf(response);
  noteRow(Object.keys(fields), Object.values(fields));
  return `${count}: ${Object.values(fields).map(String).join(', ')}`;
}

/** Formats MariaDB protocol packets for the trace. Returns null if the bytes belong to another protocol. */
export function formatPackets(bytes: Buffer): string | null {
  const { packets, rest } = parsePackets(bytes);
  const [first] = packets;
  if (first === undefined || rest.length > 0 || first.sequence > 3) return null;
  const { sequence, body } = first;
  if (body.includes('mysql_native_password\0') && body[0] !== COMMAND.query)
    return sequence === 0 ? 'a handshake' : 'a login request';
  if (sequence > 0) {
    const response = body.length === 0 ? null : parseResponse(packets);
    return response === null ? null : formatResult(response);
  }
  const text = body.toString('utf8', 1);
  const statement = /^\s*[a-z(/-]/i.test(text) ? shortenStatements([unquoteIdentifiers(text)]) : null;
  if (body[0] === COMMAND.query) return statement;
  if (body[0] === COMMAND.prepare && statement !== null) return `to prepare: ${statement}`;
  if (body[0] === COMMAND.execute && body.length >= 10 && body.readUInt32LE(6) === 1)
    return 'a prepared statement';
  return body.length === 1 && body[0] === COMMAND.quit ? 'a disconnect' : null;
}
