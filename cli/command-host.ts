import type { Host } from '../runner/host/host.ts';

/** A stream that the command writes to. */
export interface Output {
  /** Whether a person looks at it. */
  readonly isTerminal: boolean;
  /** The stream itself, for progress bars; null where there is none. */
  readonly stream: NodeJS.WritableStream | null;
  write(text: string): void;
}

/** The machine as the command sees it: that of the runner, with a terminal. */
export interface CommandHost extends Host {
  readonly stdout: Output;
  readonly stderr: Output;
  /** Asks the person at the terminal, and resolves with the line that is typed; with null if there is no terminal. */
  ask?(question: string): Promise<string | null>;
  /** Calls `action` on SIGHUP, which then does not end the process, until the function returned is called. */
  onHangUp?(action: () => void): () => void;
}
