/** An observation that reports show beside a violation, such as the holder of a lock. */
export interface Clue {
  /** A label of at most 9 characters, such as `waits for`. */
  readonly label: string;
  readonly lines: readonly string[];
}
