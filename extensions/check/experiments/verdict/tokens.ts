import type { StepRequest } from '../flow/step.ts';
import type { Outcome } from '../lab/experiment.ts';
import type { Row } from '../state/store.ts';
import type { Difference } from './differences.ts';
import { toSnakeCase } from './names.ts';

/** A random token is at least this long. */
const MIN_TOKEN_LENGTH = 24;

const TOKEN_TABLE = /(?:^|[._])(?:token|session|login)s?$/;

/** The columns in which a row of a token may have a number. Any other may be an amount. */
const NUMBER_COLUMN = /(?:^|_)(?:id|at|on|ttl|v|version|time|expires|expiry|expiration|created|updated)$/;

const looksLikeToken = (value: unknown): value is string =>
  typeof value === 'string' && /^[\w.+/=-]+$/.test(value) && value.length >= MIN_TOKEN_LENGTH;

/** Whether a request has only deleted the token that it presented. Its client has got an error, and can ask for a new token. */
export function hasOnlySpentToken({ method, path, body }: StepRequest, { changes }: Outcome): boolean {
  const presented = `${path.replace(/^[^?]*/, '')} ${body}`;
  const isPresented = ([column, value]: [string, unknown]): boolean =>
    !/^_?id$|_id$|Id$/.test(column) &&
    looksLikeToken(value) &&
    !/[+/=]/.test(value) &&
    presented.includes(value);
  return (
    method !== 'DELETE' &&
    changes.length === 1 &&
    changes.every(
      ({ added, removed }) =>
        added.length === 0 && removed.some((row) => Object.entries(row).some(isPresented)),
    )
  );
}

/**
 * Whether a difference is only the token that a repeated request has stored and returned, as a login does. A payment may
 * return a random reference too, so the table must also be named like one of tokens, and its rows must have no amount.
 */
export function isIssuedToken({ kind, data, table }: Difference, { changes, bodies }: Outcome): boolean {
  if (kind !== 'extra rows' || data !== 'sql' || !TOKEN_TABLE.test(toSnakeCase(table))) return false;
  const { A: first = '', B: second = '' } = bodies;
  const isReturnedOnce = (value: unknown): boolean =>
    looksLikeToken(value) && first.includes(value) !== second.includes(value);
  const hasAmount = (row: Row): boolean =>
    Object.entries(row).some(
      ([column, value]) =>
        /^"?-?\d+(?:\.\d+)?"?$/.test(JSON.stringify(value)) && !NUMBER_COLUMN.test(toSnakeCase(column)),
    );
  const rows = changes.flatMap((change) => (change.table === table ? change.added : []));
  return rows.length > 0 && rows.every((row) => Object.values(row).some(isReturnedOnce) && !hasAmount(row));
}
