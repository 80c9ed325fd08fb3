/** The exit status of a thread or child process. */
export interface Ending {
  readonly exitCode: number;
  readonly signal: string | null;
  /** The uncaught error; null for none. */
  readonly thrown: { readonly error: unknown } | null;
}
