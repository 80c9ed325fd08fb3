/** `last_seen_at` for `lastSeenAt`. */
const toSnakeCase = (name: string): string => name.replace(/([a-z])([A-Z])/g, '$1_$2').toLowerCase();

const LOG_TABLE =
  /(?:^|[._])(?:audits?|logs?|events?|history|histories|activity|activities|metrics?|stats?|statistics|analytics|revisions?|lifecycles?|bull)(?:$|_(?:logs?|entry|entries|trail)$)|(?:^|\.)(?:audit|stat|stats|metrics)_/;
const BOOKKEEPING_COLUMN =
  /^(?:last_.*|(?:updated|modified|changed|seen|accessed)(?:_.*)?|_*(?:v|version|revision|rev|etag)|sort(?:_.*)?|position|order|rank|views?(?:_count)?|hits)$/;
const ONE_TIME_TABLE = /token|verification|otp|nonce|challenge|session/;

/** Whether the name of a table says that it records what has happened, and decides nothing. */
export function isLogTable(table: string): boolean {
  return LOG_TABLE.test(toSnakeCase(table));
}

/** Whether the name of a table says that the user can ask for a new row of it, as for a link to reset a password. */
export function holdsOneTimeSecrets(table: string): boolean {
  return ONE_TIME_TABLE.test(toSnakeCase(table));
}

/** Whether the name of a column says that no user depends on its exact value. */
export function isBookkeeping(column: string): boolean {
  return BOOKKEEPING_COLUMN.test(toSnakeCase(column));
}
