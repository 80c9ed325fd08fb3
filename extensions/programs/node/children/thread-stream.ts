import { EventEmitter } from 'node:events';
import { machineUrlOf } from '../../os/linux/file-urls.ts';
import { setImmediate } from '../timers/timers.ts';
import { MessagePort } from './message-ports.ts';
import { Worker } from './worker-threads.ts';

interface ThreadStreamOptions {
  /** The module that creates the thread's destination stream. */
  readonly filename: string;
  readonly workerData?: object;
  readonly workerOpts?: object;
}

/** The source code of the worker thread. */
const WORKER_SOURCE = `
const { parentPort, workerData } = require('node:worker_threads');
const { filename, input } = workerData;
const report = (code, more) => parentPort.postMessage({ code, ...more });
const functionIn = (found) => (typeof found === 'object' ? functionIn(found.default) : found);

async function flushOutput(output) {
  if (typeof output.flush === 'function') await new Promise((done, fail) => {
    const result = output.flush((error) => (error ? fail(error) : done()));
    if (output.flush.length === 0) done(result);
  });
  else output.flushSync?.();
}

import(filename).then(async (found) => {
  const output = await functionIn(found)(workerData.workerData);
  output.on('error', (err) => report('ERROR', { err }));
  output.on('close', () => setImmediate(() => process.exit(0)));
  input.on('message', ({ lines, flush }) => {
    if (lines !== undefined) output.write(lines);
    else if (flush === undefined) output.end();
    else flushOutput(output).then(() => report('FLUSHED', { flush }), (err) => report('ERROR', { err }));
  });
  report('READY');
}).catch((err) => {
  report('ERROR', { err });
  process.exit(1);
});
`;

/**
 * The worker thread of a pino transport. Once its stream has been ended, it keeps running after the program
 * has exited, until it has written all lines, because the real `end()` blocks until then.
 */
class Forwarder extends Worker {
  isEnding = false;

  protected override onParentExit(): void {
    if (!this.isEnding) super.onParentExit();
  }
}

/**
 * Replacement for the package `thread-stream`, with which pino passes lines to a transport thread. The real one uses
 * shared memory and blocks until the other thread responds, which a simulated program cannot do.
 */
export class ThreadStream extends EventEmitter {
  ready = false;
  destroyed = false;
  closed = false;
  writableEnded = false;
  writableFinished = false;
  writableErrored: unknown = null;
  readonly writableNeedDrain = false;
  readonly writableObjectMode = false;
  readonly worker: Forwarder;
  /** Carries `{ lines }`, `{ flush }` and, for the end, `{}` to the thread, which replies on `parentPort`. */
  private readonly output: MessagePort;
  /** The callbacks of `flush`. None is removed, because its index is the id that `FLUSHED` returns. */
  private readonly flushes: ((error?: Error) => void)[] = [];

  constructor({ filename, workerData, workerOpts }: ThreadStreamOptions) {
    super();
    const [output, input] = MessagePort.pair();
    this.output = output;
    const data = {
      filename: filename.startsWith('file:') ? filename : machineUrlOf(filename).href,
      input,
      workerData: { $context: {}, ...workerData },
    };
    const own = { eval: true, workerData: data, transferList: [input] };
    this.worker = new Forwarder(WORKER_SOURCE, { ...workerOpts, ...own });
    this.worker.on('message', (message: Message) => this.receive(message));
    this.worker.on('error', (error) => this.destroy(error));
    this.worker.on('exit', (code) => this.destroy(code === 0 ? null : new Error('the worker thread exited')));
    this.on('message', (message, transferList) => this.worker.postMessage(message, transferList));
  }

  get writable(): boolean {
    return !this.destroyed && !this.writableEnded;
  }

  write(lines: unknown): boolean {
    if (!this.writable) {
      const why = this.destroyed ? 'the worker has exited' : 'the worker is ending';
      setImmediate(() => this.emit('error', new Error(why)));
      return false;
    }
    this.output.postMessage({ lines: String(lines) });
    return true;
  }

  flush(done: (error?: Error) => void = () => {}): void {
    if (this.destroyed) process.nextTick(done, new Error('the worker has exited'));
    else this.output.postMessage({ flush: this.flushes.push(done) - 1 });
  }

  /** A no-op: written lines reach the thread without a flush. */
  flushSync(): void {}

  ref(): void {
    this.worker.ref();
  }

  unref(): void {
    this.worker.unref();
  }

  end(): void {
    if (!this.writable) return;
    this.writableEnded = true;
    this.worker.isEnding = true;
    this.output.postMessage({});
  }

  private receive({ code, err, flush, name, args }: Message): void {
    if (code === 'READY') {
      this.ready = true;
      this.emit('ready');
    } else if (code === 'ERROR') this.destroy(err);
    else if (code === 'FLUSHED') this.flushes[flush ?? 0]?.();
    else if (code === 'EVENT') this.emit(name ?? '', ...[args].flat());
  }

  /** Ends the stream, once. `error` is null if the thread has exited with code 0. */
  private destroy(error: unknown): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.writableFinished = error === null;
    this.writableErrored = error;
    if (error === null) this.emit('finish');
    else this.emit('error', error);
    void this.worker.terminate().then(() => {
      this.closed = true;
      this.emit('close');
    });
  }
}

/** A message from the worker thread. */
interface Message {
  readonly code: 'READY' | 'ERROR' | 'FLUSHED' | 'EVENT';
  readonly err?: unknown;
  readonly flush?: number;
  /** The event name, for `EVENT`. */
  readonly name?: string;
  readonly args?: unknown;
}
