import type { KeepAliveSettings } from './keep-alive.ts';
import type { Reader } from './receiver.ts';

/** The callbacks of a connection's owner, such as a socket. */
export interface ConnectionUser extends Reader {
  connected(): void;
  /** Called when there is room to send again. */
  drained(): void;
  failed(code: FailureCode): void;
  /** Whether the connection keeps the program alive. */
  hasRef(): boolean;
}

/** Data to send: a buffer, or a latin1 string. */
export type Bytes = Buffer | string;

/** The byte stream under a socket. */
export interface Transport {
  /** Bytes written but not yet acknowledged. Absent if unknown. */
  readonly queued?: number;
  use(user: ConnectionUser): void;
  /** Sends bytes. Returns whether there is room for more; otherwise `drained` is called later. */
  write(data: Bytes): boolean;
  /** Half-closes: sends a FIN after the written data. */
  end(): void;
  /** Resumes reading. */
  resume(): void;
  /** Pauses reading until `resume`. If absent, incoming data is buffered in the socket. */
  hold?(): void;
  /** Sets the keep-alive options; null turns probes off. Absent if the transport has no keep-alive. */
  keepAlive?(settings: KeepAliveSettings | null): void;
  /** Closes the connection. Written data still arrives. */
  close(): void;
  /** Aborts the connection with a RST. */
  reset(): void;
}

/** The system error codes of a failed connection. */
export type FailureCode = 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT' | 'EHOSTUNREACH';

/** The placeholder user of a connection until the handshake completes and the listener takes over. */
export const PLACEHOLDER_USER: ConnectionUser = {
  connected() {},
  received: () => false,
  ended() {},
  drained() {},
  failed() {},
  hasRef: () => true,
};
