import type { Clue } from './clue.ts';

/**
 * The `cause` of a violation by a program that ran out of memory. The point at which that is detected depends
 * on the real machine.
 */
export const OUT_OF_MEMORY = 'out of memory';

/** Thrown when a step is aborted from outside because it exceeded a limit of the real machine. */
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
