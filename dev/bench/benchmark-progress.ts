/**
 * A progress indicator on one terminal line, which is rewritten. It prints nothing if stderr is not a
 * terminal.
 */
export interface Progress {
  /** Reports that the named measurement is about to start. */
  step(what: string): void;
  /** Clears the line. */
  done(): void;
}

/** Returns a progress indicator for `total` steps. It prints nothing if `terminal` is not a TTY. */
export function progressOn(
  terminal: { readonly isTTY: boolean; write(text: string): unknown },
  total: number,
): Progress {
  if (!terminal.isTTY) return { step: () => undefined, done: () => undefined };
  let begun = 0;
  return {
    step(what) {
      terminal.write(`\r\u001b[K${String(Math.floor((begun / total) * 100)).padStart(3)} %  ${what}`);
      begun++;
    },
    done() {
      terminal.write('\r\u001b[K');
    },
  };
}
