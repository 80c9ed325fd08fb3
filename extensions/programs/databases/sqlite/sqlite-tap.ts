import type { Tap } from '../../runtime/tap.ts';

/** A tap that also observes SQLite, which has no network traffic to observe. */
export interface SqliteTap<Connection> extends Tap {
  sqliteOpened(connection: Connection, path: string): void;
  sqliteExecuted(connection: Connection, statement: string): void;
}

/** Returns a world's tap if it observes SQLite, and otherwise null. */
export function sqliteTapOf(tap: Tap | null | undefined): SqliteTap<object> | null {
  return tap && 'sqliteOpened' in tap ? (tap as SqliteTap<object>) : null;
}
