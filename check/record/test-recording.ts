import type { DatabaseContents } from '../../programs/databases/shared/contents/contents.ts';

/** The contents of the system's databases, by node name. A database that no client has used yet is absent. */
export type RecordedState = Readonly<Record<string, DatabaseContents>>;

/** Names are in lower case. Framing headers, such as `host` and `content-length`, are left out. */
export type RecordedHeaders = Readonly<Record<string, string | readonly string[]>>;

/** One HTTP request that the service has answered during the tests. */
export interface RecordedRequest {
  /** Real time of its arrival, in milliseconds since 1970. */
  readonly time: number;
  readonly method: string;
  /** With the query. */
  readonly path: string;
  readonly headers: RecordedHeaders;
  /** In Base64. */
  readonly body: string;
  /** Its body is in Base64, and cut off after 64 kB. */
  readonly response: { readonly status: number; readonly headers: RecordedHeaders; readonly body: string };
  /** Null if a table was locked. */
  readonly before: RecordedState | null;
  /** When the response ended; null if a table was locked. */
  readonly after: RecordedState | null;
  /** Another request was in progress, so the difference of the two states may not be this one's. */
  readonly overlaps: boolean;
  /** A transaction was open when it arrived, so it may have seen rows that `before` lacks. */
  readonly inTransaction: boolean;
}

/** The requests of one run of a test command, in the order of their arrival. */
export interface TestRecording {
  readonly command: readonly string[];
  /** Of the command; null if a signal ended it. */
  readonly exitCode: number | null;
  /** Whether Lockstep started the service, because the tests expect it to be running. */
  readonly startedService: boolean;
  /** The variables that the tests have set for the service. Version 1 has none. */
  readonly variables?: Readonly<Record<string, string>>;
  /** What the user should know, such as refused connections. Each is a sentence. */
  readonly notes: readonly string[];
  readonly requests: readonly RecordedRequest[];
}

/** The tables of one database whose rows differ between two states. */
export function changedTables(
  before: DatabaseContents | undefined,
  after: DatabaseContents | undefined,
): readonly string[] {
  const names = new Set([before, after].flatMap((contents) => Object.keys(contents?.tables ?? {})));
  return [...names].filter((name) => (before?.tables[name] ?? '[]') !== (after?.tables[name] ?? '[]')).sort();
}
