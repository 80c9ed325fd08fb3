import type { ChildProcess } from 'node:child_process';
import { REFUSAL_WATCH } from './refusals.ts';
import type { ServerAddress } from './view.ts';

/**
 * The program that keeps a view open for as long as its channel to Lockstep is. A socket belongs to the network in which
 * it was created, so it creates sockets there and hands them out, and nothing is relayed. Its title keeps it out of a
 * test's `pkill node`. A connection is paused, because data that arrived before the handover would be lost.
 */
export const KEEPER = `
const [fs, net] = [require('node:fs'), require('node:net')];
${REFUSAL_WATCH}
process.title = 'lockstep-view';
// Node withholds the event 'disconnect' for as long as a socket that it has sent is not acknowledged.
setInterval(() => process.connected || process.exit(), 100);
process.on('disconnect', () => process.exit()).on('message', ({ id, listen, connect, write }) => {
  const reply = (handle, sent) => process.send({ id }, handle, sent);
  const fail = (error) => process.send({ id, error: { message: error.message, code: error.code } });
  if (listen) {
    const server = net.createServer().on('error', fail).listen(listen, () => reply(server, () => server.close()));
  } else if (connect) {
    // Lockstep's own attempts are no refusals.
    accepted.add(connect.port);
    const socket = net.connect(connect, () => reply(socket)).pause().once('error', fail);
  } else if (write) fs.writeFile(...write, (error) => (error ? fail(error) : reply()));
  else process.send({ id, result: refusals() });
});
process.send({ id: 0 });`;

/** What the keeper can do. */
export type KeeperRequest =
  | { readonly listen: ServerAddress }
  | { readonly connect: ServerAddress }
  | { readonly refusals: true }
  | { readonly write: readonly [path: string, text: string] };

interface Reply {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: { readonly message: string; readonly code: string };
}

/** Lockstep's end of the channel to a keeper. */
export class Keeper {
  /** Resolves when the view has been built, and rejects if the launcher ends first. */
  readonly ready: Promise<unknown>;
  private readonly child: ChildProcess;
  private readonly waiting = new Map<number, PromiseWithResolvers<unknown>>();
  private lastId = 0;

  constructor(child: ChildProcess) {
    this.child = child;
    this.ready = this.replyTo(0);
    child.on('message', (message, handle) => {
      const { id, result, error } = message as Reply;
      if (error === undefined) this.waiting.get(id)?.resolve(handle ?? result);
      else this.waiting.get(id)?.reject(Object.assign(new Error(error.message), error));
      this.waiting.delete(id);
    });
    const end = (error: Error): void => {
      for (const { reject } of this.waiting.values()) reject(error);
      this.waiting.clear();
    };
    child.on('error', end).on('disconnect', () => end(new Error('the view has ended')));
  }

  /** Resolves to the server or the socket that the keeper has created, or to the data that it was asked for. */
  request(request: KeeperRequest): Promise<unknown> {
    const id = (this.lastId += 1);
    const reply = this.replyTo(id);
    this.child.send({ id, ...request });
    return reply;
  }

  private replyTo(id: number): Promise<unknown> {
    const reply = Promise.withResolvers<unknown>();
    this.waiting.set(id, reply);
    return reply.promise;
  }
}
