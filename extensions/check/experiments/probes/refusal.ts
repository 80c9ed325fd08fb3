import type { Call } from '../lab/actor.ts';

/** The statuses with which a service refuses a request because of its data. */
const CONFLICTS = [402, 409, 429];
/** These statuses may just as well mean that the request is invalid or not allowed, or its row expired or locked. */
const AMBIGUOUS = [400, 403, 410, 422, 423];
const AGGREGATE = /\b(?:count|sum) ?\(/;

/** A request that was refused after it had read data, as at a limit. */
export interface Refusal {
  /** Tells the refusals of a route apart: it has the status, and the shape of the last read. */
  readonly key: string;
  readonly status: number;
  /** The tables that the request has read, and has not tried to write. */
  readonly tables: readonly string[];
  /** Whether the status, or a count or sum right before it, shows that the data have decided. */
  readonly isCertain: boolean;
}

/** Whether a status may be that of a {@link Refusal}. */
export function mayBeRefusal(status: number): boolean {
  return CONFLICTS.includes(status) || AMBIGUOUS.includes(status);
}

/** Describes the response to a request with these calls, if a read may have decided that it is refused. */
export function refusalOf(status: number, calls: readonly Call[]): Refusal | undefined {
  const own = calls.filter(({ isOfMiddleware }) => isOfMiddleware !== true);
  const written = own.flatMap(({ writes }) => writes);
  const tables = [...new Set(own.flatMap(({ reads }) => reads))].filter((table) => !written.includes(table));
  const last = own.findLast(({ reads }) => reads.some((table) => tables.includes(table)));
  if (!mayBeRefusal(status) || last === undefined) return undefined;
  const isCertain = CONFLICTS.includes(status) || AGGREGATE.test(last.shape);
  return { key: `${status} ${last.shape}`, status, tables, isCertain };
}
