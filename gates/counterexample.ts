import { maskText } from '../platform/secrets/secrets.ts';

/** Thrown when a gate or a search finds a violation. The message is the whole report. */
export class Counterexample extends Error {
  /** @param from the function that the test called; the stack trace starts at its call site */
  constructor(lines: readonly string[], from: (...values: never[]) => unknown) {
    super(maskText(lines.join('\n')));
    this.name = 'Counterexample';
    Error.captureStackTrace(this, from);
  }

  /** Replaces the message, keeping the stack trace. */
  saying(lines: readonly string[]): this {
    const [, ...places] = (this.stack ?? '').split('\n    at ');
    this.message = maskText(lines.join('\n'));
    this.stack = [`${this.name}: ${this.message}`, ...places].join('\n    at ');
    return this;
  }
}
