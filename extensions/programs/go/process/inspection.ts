import type { ServerExpiry } from '../../runtime/running-program.ts';
import type { GoMemory } from '../linux/memory.ts';

/** Where things are in the memory of Go's runtime, as `overlay/runtime/inspect.go` reports it. */
export interface Layout {
  /** The address of the variable that holds the end of the heap. */
  readonly heapEnd: number;
  /** The address of a slice whose elements begin with a pointer to a timer. */
  readonly timers: number;
  /** The offsets of the fields of a timer. */
  readonly when: number;
  readonly period: number;
  readonly state: number;
  /** The bit of `state` for a timer that is stopped, but still in the slice. */
  readonly stoppedBit: number;
}

const ELEMENT_BYTES = 16;

/** Reads the pending timers of a blocked program, without running it. Programs turn a timeout off with centuries. */
export function pendingTimers(memory: GoMemory, layout: Layout): readonly ServerExpiry[] {
  const [first, length] = [memory.int64(layout.timers), memory.int64(layout.timers + 8)];
  return Array.from({ length }, (_, at) => memory.int64(first + ELEMENT_BYTES * at)).flatMap((timer) => {
    const nanos = memory.int64(timer + layout.when);
    const isStopped = (memory.bytes.readUInt8(timer + layout.state) & layout.stoppedBit) !== 0;
    if (isStopped || nanos <= 0 || !Number.isSafeInteger(nanos)) return [];
    const kind = memory.int64(timer + layout.period) > 0 ? 'interval' : 'timer';
    return { kind, label: 'a timer', id: `${timer} ${nanos}`, due: Math.ceil(nanos / 1000) };
  });
}

/** What the runtime prints, as `overlay/runtime/inspect.go` numbers it. */
const SUBJECTS = ['output', 'goroutines', 'callers', 'stop', 'running'] as const;

/** The functions that receive the lists which are not kept. */
type Receivers = Readonly<Record<'callers' | 'stop' | 'running', (text: string) => void>>;

/** Separates the lists that the runtime prints for the host from the program's own output. */
export class Listings {
  /** The last complete list of goroutines; empty if there has been none. */
  goroutines = '';
  private subject: (typeof SUBJECTS)[number] = 'output';
  private text = '';
  private readonly receivers: Receivers;

  constructor(receivers: Receivers) {
    this.receivers = receivers;
  }

  /** Ends the current list, and sets what is printed from now on. */
  setSubject(number: number): void {
    if (this.subject === 'goroutines') this.goroutines = this.text;
    else if (this.subject !== 'output') this.receivers[this.subject](this.text);
    this.subject = SUBJECTS[number] ?? 'output';
    this.text = '';
  }

  /** Takes printed bytes. Returns false if they are the program's output. */
  take(bytes: Buffer): boolean {
    if (this.subject !== 'output') this.text += bytes.toString();
    return this.subject !== 'output';
  }
}
