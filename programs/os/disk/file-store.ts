import type { Micros, MicrosRange, ToldAction } from '../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { FileAction } from './file-action.ts';
import { Timeline } from './timeline.ts';
import type { Change, Volume } from './volume.ts';

/** Is told what is done with files: by path, and by the other path if there are two. */
export type Watcher = (kind: FileAction['kind'], path: string, to?: string) => void;

/** Files and folders that programs use: those of their machine's disk, or those of a server. */
export abstract class FileStore {
  abstract readonly volume: Volume;
  /** The machine or the server that has them, where programs of several nodes can use them; otherwise null. */
  readonly name: string | null;
  /** The order of the calls of all its users; null while one program alone uses it. */
  timeline: Timeline | null;

  constructor(name: string | null) {
    this.name = name;
    this.timeline = name === null ? null : new Timeline();
  }

  /** That of the program whose step it is. */
  protected abstract get kernel(): Kernel;
  /** Whether a fault has filled it. */
  abstract get isFull(): boolean;
  /** How long a sync takes at present. */
  abstract get latency(): MicrosRange;
  /** What the clock of its machine shows. */
  abstract get clock(): Micros;
  /** The same in milliseconds since 1970. */
  abstract get now(): number;

  /** Makes a node durable as it is now, while the program goes on. */
  abstract sync(node: number, done: () => void): void;
  /** Makes a node durable before anything else leaves the program: it waits for that. */
  abstract syncNow(node: number): void;

  /** How long a request or its answer takes to get there. */
  wayMicros(): Micros {
    return 0;
  }

  /** Whether requests and answers get through at present. */
  isReachedBy(_kernel: Kernel): boolean {
    return true;
  }

  change(change: Change): void {
    const { timeline, volume, now } = this;
    if (timeline === null) volume.apply(change, now);
    else timeline.change(volume, { change, now, at: this.clock, by: this.kernel.name });
  }

  /** Tells the trace what the program does. */
  tell(action: () => ToldAction): void {
    const { kernel, name } = this;
    if (kernel.isObserved) return;
    kernel.out.tell?.(name === null ? action : () => ({ ...action(), on: name }));
  }
}
