/**
 * A server's reaction to a health check: an HTTP status, `silence` (it reads the request but does not
 * respond), or `no-handshake` (it accepts the connection but never completes the TLS handshake, like a hung
 * process).
 */
export type CheckResponse = 200 | 429 | 'silence' | 'no-handshake';

/** A test server, defined by its reactions to its first checks. It passes all later ones. */
export interface CheckedServer {
  readonly name: string;
  readonly responses: readonly CheckResponse[];
}

/** A change of a server's state to up or down at a load balancer. */
export interface ServerMark {
  readonly server: string;
  readonly up: boolean;
  /** The seconds since the balancer last marked this server up or down, or since its first check. */
  readonly after: number;
}

/** Sorts a balancer's up and down events by server name, so that two lists of them can be compared. */
export function sortByServer(marks: readonly ServerMark[]): readonly ServerMark[] {
  return marks.toSorted((a, b) => (a.server < b.server ? -1 : a.server > b.server ? 1 : 0));
}
