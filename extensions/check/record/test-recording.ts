import type { DatabaseContents } from '../../programs/api/sandbox.ts';

/** The contents of the system's databases, by node name. A database that no client has used yet is absent. */
export type RecordedState = Readonly<Record<string, DatabaseContents>>;

/** Headers by lower-case name. Framing headers, such as `host` and `content-length`, are left out. */
export type RecordedHeaders = Readonly<Record<string, string | readonly string[]>>;

/** One HTTP request that the service has answered during the tests. */
export interface RecordedRequest {
  /** The real time of the request's arrival, in milliseconds since 1970. */
  readonly time: number;
  readonly method: string;
  /** The path, including the query string. */
  readonly path: string;
  readonly headers: RecordedHeaders;
  /** The request's body in Base64. */
  readonly body: string;
  /** The response. Its body is in Base64, and is cut off after 64 kB. */
  readonly response: { readonly status: number; readonly headers: RecordedHeaders; readonly body: string };
  /** The data when the request arrived, or null if a table was locked. */
  readonly before: RecordedState | null;
  /** The data when the response ended, or null if a table was locked. */
  readonly after: RecordedState | null;
  /** Whether another request was in progress, which may have caused some of the changes. */
  readonly overlaps: boolean;
  /** Whether a transaction was open whose rows `before` lacks, although the request may have seen them. */
  readonly inTransaction: boolean;
}

/** The requests of one run of a test command, in the order of their arrival. */
export interface TestRecording {
  readonly command: readonly string[];
  /** The exit code of the command, or null if a signal ended it. */
  readonly exitCode: number | null;
  /** Whether Lockstep started the service, because the tests expect it to be running. */
  readonly startedService: boolean;
  /** The variables that the tests have set for the service. Version 1 has none. */
  readonly variables?: Readonly<Record<string, string>>;
  /** The files that the tests and the service have read, from which a request's credential may have come. */
  readonly filesRead?: readonly string[];
  /** What the recording lacks, whatever the exit code is. */
  readonly cutShort?: string;
  /** The registered routes that may change data, and that no test has called, if there are any. */
  readonly untestedRoutes?: readonly string[];
  /** Sentences for the user about the recording, such as which connections were refused. */
  readonly notes: readonly string[];
  readonly requests: readonly RecordedRequest[];
}

/** Returns the tables of one database whose rows differ between two states. */
export function changedTables(
  before: DatabaseContents | undefined,
  after: DatabaseContents | undefined,
): readonly string[] {
  const names = new Set([before, after].flatMap((contents) => Object.keys(contents?.tables ?? {})));
  return [...names].filter((name) => (before?.tables[name] ?? '[]') !== (after?.tables[name] ?? '[]')).sort();
}
