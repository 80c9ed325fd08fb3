import type { Difference } from './differences.ts';

/*
 * Names only order findings and experiments. They never hide a difference or exclude a pair of requests, because a
 * table named `events` may well hold the seats of a concert.
 */

/** Converts a name such as `lastSeenAt` to `last_seen_at`. */
export const toSnakeCase = (name: string): string => name.replace(/([a-z])([A-Z])/g, '$1_$2').toLowerCase();

const LOG_TABLE =
  /(?:^|[._])(?:audits?|logs?|events?|history|histories|activity|activities|metrics?|stats?|statistics|analytics|revisions?|lifecycles?|bull)(?:$|_(?:logs?|entry|entries|trail)$)|(?:^|\.)(?:audit|stat|stats|metrics)_/;
const BOOKKEEPING_COLUMN =
  /^(?:last_.*|(?:updated|modified|changed|seen|accessed)(?:_.*)?|_*(?:v|version|revision|rev|etag)|sort(?:_.*)?|position|order|rank|views?(?:_count)?|hits)$/;

/** Whether a table is named like a log. */
export function isNamedLikeLog(table: string): boolean {
  return LOG_TABLE.test(toSnakeCase(table));
}

/** Whether a difference is in a table that is named like a log, or only in columns that are named like bookkeeping. */
export function soundsUnimportant({ table, data, columns }: Difference): boolean {
  if (data !== 'mock' && isNamedLikeLog(table)) return true;
  return columns.length > 0 && columns.every((column) => BOOKKEEPING_COLUMN.test(toSnakeCase(column)));
}
