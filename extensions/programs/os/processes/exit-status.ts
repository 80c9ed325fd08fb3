/** The exit status of a thread or child process. */
export interface ExitStatus {
  readonly exitCode: number;
  readonly signal: string | null;
  /** The uncaught error that ended the child, or null. */
  readonly thrown: { readonly error: unknown } | null;
}
