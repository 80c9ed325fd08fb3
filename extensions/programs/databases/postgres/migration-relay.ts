import type { Socket } from 'node:net';
import { MessageReader, encodeMessage } from './messages.ts';
import type { Message } from './messages.ts';
import { statementsIn } from './statements.ts';

/** The types of the extended query messages that must be followed by a Sync or a Flush. */
const EXTENDED_QUERY_MESSAGES = new Set(['P', 'B', 'D', 'E', 'C']);
/** The message types Query, Sync and FunctionCall, to which the server responds with ReadyForQuery. */
const SYNC_MESSAGES = new Set(['Q', 'S', 'F']);
/** The message types ReadyForQuery and CopyInResponse, after which the server waits for the client. */
const AWAITING_CLIENT_MESSAGES = new Set(['Z', 'G']);

interface RelayObserver {
  /** Called when a message arrives from the client. */
  onRequest(bytes: Buffer): void;
  /** Called just before the idle process `pid` executes the statements. */
  onStatements(pid: number, statements: readonly string[]): void;
  /** Called when the server starts to wait for the client, or the session ends. */
  onIdle(): void;
}

/** Connects a client to a session that has received its startup message. Pipelined requests are passed on one at a time. */
export function relay(client: Socket, backend: Socket, observer: RelayObserver): void {
  const [requests, responses] = [new MessageReader(), new MessageReader()];
  const prepared = new Map<string, string>();
  const queue: Message[] = [];
  let pid = 0;
  let isBusy = true;
  const forward = (): void => {
    while (!isBusy) {
      const end = queue.findIndex(({ kind }) => !EXTENDED_QUERY_MESSAGES.has(kind));
      if (end < 0) return;
      const messages = queue.splice(0, end + 1);
      const statements = statementsIn(messages, prepared);
      if (statements.length > 0) observer.onStatements(pid, statements);
      isBusy = messages.some(({ kind }) => SYNC_MESSAGES.has(kind));
      backend.write(Buffer.concat(messages.map(encodeMessage)));
    }
  };
  backend.pipe(client);
  backend.on('data', (data: Buffer) => {
    for (const { kind, body } of responses.take(data)) {
      if (kind === 'K') pid = body.readInt32BE(0);
      if (!AWAITING_CLIENT_MESSAGES.has(kind)) continue;
      isBusy = false;
      observer.onIdle();
    }
    forward();
  });
  backend.on('close', () => observer.onIdle());
  client.on('data', (data: Buffer) => {
    for (const message of requests.take(data)) {
      if (message.kind !== 'X') observer.onRequest(encodeMessage(message));
      queue.push(message);
    }
    forward();
  });
}
