import type { Clue } from './clue.ts';

/** The `cause` of a violation by a program that has exhausted the memory. When that is detected depends on the machine. */
export const OUT_OF_MEMORY = 'out of memory';

/** A step that was stopped from outside, because it exceeded a limit of the real machine. */
export class RunawayError extends Error {
  readonly detail: {
    readonly expected: string;
    readonly seen: string;
    readonly cause: string;
    readonly remedy: string;
    readonly clues: readonly Clue[];
  };

  constructor(message: string, detail: RunawayError['detail']) {
    super(message);
    this.name = 'RunawayError';
    this.stack = message;
    this.detail = detail;
  }
}
