import { EventEmitter } from 'node:events';

/** Takes the place of a server's simulated socket, and records what the server does with it. Its peer is the second node. */
export class MockSocket extends EventEmitter {
  readonly remoteAddress = '10.0.0.2';
  readonly remotePort = 40_000;
  readonly whenClosed: (() => void)[] = [];
  readonly written: Buffer[] = [];
  state: 'open' | 'ended' | 'reset' | 'destroyed' = 'open';
  keepAlive: unknown = null;
  allowHalfOpen = false;

  get destroyed(): boolean {
    return this.state === 'destroyed';
  }

  /** Returns the bytes that have been written since the last call. */
  take(): Buffer {
    return Buffer.concat(this.written.splice(0));
  }

  write(data: Buffer | string): void {
    this.written.push(Buffer.from(data));
  }

  end(): void {
    this.state = 'ended';
  }

  destroy(): void {
    this.state = 'destroyed';
    for (const callback of this.whenClosed) callback();
    this.emit('close');
  }

  _reset(): void {
    this.state = 'reset';
  }

  _keepAlive(settings: unknown): void {
    this.keepAlive = settings;
  }
}
