import { Connection } from '../server/server-rounds.ts';
import type { Endpoint } from '../server/server-rounds.ts';

/** Takes the place of a `ServerProcess` that listens on port 80, and records its input. */
export class MockServerProcess {
  readonly folder = '/tmp/mock/run00000001';
  readonly connections: Connection[] = [];
  /** What the server has received, apart from data. */
  readonly events: string[] = [];
  log: readonly string[] = [];
  microsUntilDue = 0;
  onConnect: (connection: Connection) => void = () => undefined;
  onData: (connection: Connection, data: Buffer) => void = () => undefined;
  onTimer: () => void = () => undefined;
  readonly rounds = {
    due: null as number | null,
    hasEnded: false,
    ports: new Set([80]),
    requested: [] as { connection: Connection; to: Endpoint }[],
    run: (): void => this.advanceClock(),
    connect: (port: number, from = 'localhost'): Connection => {
      const connection = new Connection(this.connections.length);
      this.connections.push(connection);
      this.events.push(`connect to ${port} from ${from}`);
      this.onConnect(connection);
      return connection;
    },
    send: (connection: Connection, data: Buffer): void => this.onData(connection, data),
    completeConnect: ({ number }: Connection, errno: number): void =>
      void this.events.push(`errno ${errno} for ${number}`),
    endInput: ({ number }: Connection): void => void this.events.push(`end ${number}`),
    disconnect: ({ number }: Connection): void => void this.events.push(`disconnect ${number}`),
  };
  readonly set = (): void => undefined;
  readonly deadline = (): object => ({ check: () => undefined });
  readonly explainError = (error: unknown): unknown => error;

  advanceClock(): void {
    this.rounds.due = null;
    this.onTimer();
  }

  end(): void {
    this.events.push('killed');
  }
}
