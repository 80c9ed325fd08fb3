import { START_OF_RUN } from '../../../../../sim/format/text/run-times.ts';
import { PORT, encodeCommand, parseMessage } from '../protocol.ts';
import type { Document } from '../protocol.ts';

interface MockConnection {
  isClosed: boolean;
  readonly output: Buffer[];
  take(): Buffer;
}

/** Takes the place of the `ServerProcess` of a `mongod`, with a timer every 10 ms. */
export class MockServer {
  now = START_OF_RUN * 1000;
  connections = 0;
  readonly microsUntilDue = 10_000;
  readonly folder = '/data';
  readonly log = ['one', 'two', 'three', 'four'];
  readonly commands: Document[] = [];
  /** Returns the response to a command, or null to leave it waiting. */
  respond: (command: Document) => Document | null = () => ({ ok: 1 });

  readonly rounds = {
    due: null,
    requested: [],
    run: (): void => undefined,
    ports: new Set([PORT]),
    connect: (): MockConnection => {
      this.connections += 1;
      const output: Buffer[] = [];
      return { isClosed: false, output, take: () => Buffer.concat(output.splice(0)) };
    },
    send: ({ output }: MockConnection, bytes: Buffer): void => {
      const command = parseMessage(bytes)?.body ?? {};
      this.commands.push(command);
      const response = this.respond(command);
      if (response !== null) output.push(encodeCommand(response));
    },
    disconnect(connection: MockConnection): void {
      connection.isClosed = true;
    },
  };

  readonly set = (): void => undefined;
  readonly end = (): void => undefined;

  start({ now }: { readonly now: number }): void {
    this.now = now;
  }

  advanceClock(tick = 0): void {
    this.now += Math.max(tick, this.microsUntilDue);
  }

  shutDown(request: () => Promise<unknown>): Promise<unknown> {
    return request();
  }
}
