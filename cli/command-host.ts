import type { Host } from '../runner/host/host.ts';

/** A stream that the command writes to. */
export interface Output {
  /** Whether the stream is a terminal. */
  readonly isTerminal: boolean;
  /** The stream itself, for progress bars; null where there is none. */
  readonly stream: NodeJS.WritableStream | null;
  write(text: string): void;
}

/** The runner's {@link Host}, extended with the terminal that the command uses. */
export interface CommandHost extends Host {
  readonly stdout: Output;
  readonly stderr: Output;
  /** Prompts the user at the terminal, and resolves to the typed line, or to null if there is no terminal. */
  prompt?(question: string): Promise<string | null>;
  /** Calls `action` on SIGHUP instead of ending the process. Returns a function that removes the listener. */
  onHangUp?(action: () => void): () => void;
}
