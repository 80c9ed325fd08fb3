import type { Socket } from 'node:net';
import { FrameReader, encodeFrame } from './frames.ts';

/** The functions of one side of a channel. Each takes at most one argument, and all values are JSON. */
export type Functions<Api> = { readonly [Name in keyof Api]: (argument: never) => unknown };

type Message =
  | { readonly id: number; readonly name: string; readonly argument: unknown }
  | { readonly id: number; readonly result: unknown };

/** Calls functions in another process, and serves the calls of that process. */
export class Channel<Remote extends Functions<Remote>> {
  private readonly socket: Socket;
  private readonly local: object;
  private readonly waiting = new Map<number, (result: never) => void>();
  private lastId = 0;

  /** `local` has the functions that the other side may call. The caller calls {@link listen}, or passes incoming headers to {@link receive}. */
  constructor(socket: Socket, local: object) {
    this.socket = socket;
    this.local = local;
  }

  /** Calls a function in the other process. The promise never settles if that process ends first. */
  call<Name extends keyof Remote & string>(
    name: Name,
    ...[argument]: Parameters<Remote[Name]>
  ): Promise<Awaited<ReturnType<Remote[Name]>>> {
    this.lastId += 1;
    this.send({ id: this.lastId, name, argument });
    // A process stays alive while it waits for a result, but not because of the channel alone.
    this.socket.ref();
    return new Promise((resolve) => this.waiting.set(this.lastId, resolve));
  }

  listen(): void {
    const frames = new FrameReader();
    this.socket.on('data', (data: Buffer) => {
      for (const { header } of frames.take(data)) void this.receive(header);
    });
  }

  async receive(header: unknown): Promise<void> {
    const message = header as Message;
    const { id } = message;
    if ('name' in message) {
      const serve = Reflect.get(this.local, message.name) as (argument: unknown) => unknown;
      this.send({ id, result: await serve.call(this.local, message.argument) });
      return;
    }
    this.waiting.get(id)?.(message.result as never);
    this.waiting.delete(id);
    if (this.waiting.size === 0) this.socket.unref();
  }

  private send(message: Message): void {
    if (this.socket.writable) this.socket.write(encodeFrame(message));
  }
}
