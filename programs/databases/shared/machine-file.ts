import { closeSync, fchmodSync, ftruncateSync, openSync, readSync, writeSync } from 'node:fs';
import { signal } from './real-process.ts';

/** As in `clock/server-processes.c`. */
const MAX_PROCESSES = 4096;
const HEADER_BYTES = 32;
const PROCESS_BYTES = 64;
/** As in `clock/machine-clock.c`. */
const SEEDS = HEADER_BYTES + MAX_PROCESSES * PROCESS_BYTES;
const SEED_BYTES = 8;
/** Where the head has the random numbers, whether the disk is full, and the number of the process that began last. */
const RANDOM = 8;
const FULL = 16;
const LAST = 24;
/** Where the fields of a process are. */
const REAL = 0;
const ALARM = 8;
const WAKES = 16;
const CALLED = 24;
const SIGNALS = 32;
const HANDLED_SIGNALS = 40;
const EVENT = 48;
const LOGGED = 56;

/** A value of the field at `CALLED`. */
const AWAITED = 3;

/** Processes that begin {@link MachineFile.withReservedPids} have numbers from here on. */
const FIRST_RESERVED_PID = 4000;

/** The kinds of events that the server waits for, by the first byte of their numbers. */
const CLIENT = 6;
const TIME = 9;
/** A lock, and a page that another session looks at. */
const OTHERS = new Set([3, 4]);

type WaitsFor = 'others' | 'time' | 'client' | 'server';

/** What a process does now. */
export interface ProcessState {
  /** The number that it has on the real machine; 0: it has ended. */
  readonly real: number;
  /** When it goes on by itself, at the earliest; null: it does not. */
  readonly due: number | null;
  /** Whether it does nothing: it waits for time to pass, or for another process. */
  readonly isIdle: boolean;
  /** For what, if the server says so: another session, time to pass, its client, or a process of the server's own. */
  readonly waitsFor: WaitsFor | null;
  /** Whether another process has woken it since {@link MachineFile.clear}. */
  readonly wasCalled: boolean;
  /** Whether that process is a standby's startup process, and waits for it to abort its query. */
  readonly isAwaited: boolean;
  /** How many signals were sent to it since it began to wait. */
  readonly pendingSignals: number;
  /** Whether it has written to the log of the server since then. */
  readonly hasLogged: boolean;
}

/** Notes of a process that the simulator clears. */
const FIELDS = { alarm: ALARM, called: CALLED, logged: LOGGED } as const;

/** The file that a real server shares with the simulator: the clock, the random numbers and the disk of its machine. Times are in microseconds. */
export class MachineFile {
  private readonly file: number;
  private readonly head = Buffer.alloc(LAST);

  constructor(path: string) {
    // The server may run as another user. Nobody else can open the folder.
    this.file = openSync(path, 'w+');
    fchmodSync(this.file, 0o666);
    ftruncateSync(this.file, SEEDS + MAX_PROCESSES * SEED_BYTES);
  }

  /** Sets the clock, a number from which the next random numbers follow, and whether the disk is full. */
  set(now: number, random: number, isFull = false): void {
    this.head.writeBigInt64LE(BigInt(now));
    this.head.writeBigUInt64LE(BigInt(random), RANDOM);
    this.head.writeBigInt64LE(isFull ? 1n : 0n, FULL);
    writeSync(this.file, this.head, 0, LAST, 0);
  }

  /** The next random numbers of this process follow from the first eight of these bytes, and no longer from its number. */
  seed(pid: number, bytes: Uint8Array): void {
    writeSync(this.file, bytes, 0, SEED_BYTES, SEEDS + pid * SEED_BYTES);
  }

  /** Begins a process of which the others notice nothing: theirs have the same numbers as without it. */
  async withReservedPids<T>(work: () => Promise<T>): Promise<T> {
    const { last } = this;
    this.last = FIRST_RESERVED_PID;
    try {
      return await work();
    } finally {
      this.last = last;
    }
  }

  /** The number of the process that began last. */
  get last(): number {
    const bytes = Buffer.alloc(8);
    readSync(this.file, bytes, 0, 8, LAST);
    return Number(bytes.readBigInt64LE());
  }

  set last(pid: number) {
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64LE(BigInt(pid));
    writeSync(this.file, bytes, 0, 8, LAST);
  }

  process(pid: number): ProcessState {
    const bytes = Buffer.allocUnsafe(PROCESS_BYTES);
    readSync(this.file, bytes, 0, PROCESS_BYTES, positionOf(pid));
    return stateAt(bytes, 0);
  }

  /** What these processes do, at the same time. */
  processes(pids: readonly number[]): readonly ProcessState[] {
    const [first, last] = [Math.min(...pids), Math.max(...pids)];
    if (pids.length === 0) return [];
    const bytes = Buffer.allocUnsafe((last - first + 1) * PROCESS_BYTES);
    readSync(this.file, bytes, 0, bytes.length, positionOf(first));
    return pids.map((pid) => stateAt(bytes, (pid - first) * PROCESS_BYTES));
  }

  /** Sends signals to a process, which is not idle until it has heard them. */
  signal(pid: number, ...names: readonly NodeJS.Signals[]): void {
    const count = Buffer.alloc(8);
    const at = positionOf(pid) + SIGNALS;
    readSync(this.file, count, 0, 8, at);
    count.writeBigInt64LE(count.readBigInt64LE() + 1n);
    writeSync(this.file, count, 0, 8, at);
    const { real } = this.process(pid);
    for (const name of names) signal(real, name);
  }

  clear(pid: number, field: keyof typeof FIELDS): void {
    writeSync(this.file, Buffer.alloc(8), 0, 8, positionOf(pid) + FIELDS[field]);
  }

  close(): void {
    closeSync(this.file);
  }
}

function positionOf(pid: number): number {
  return HEADER_BYTES + pid * PROCESS_BYTES;
}

function stateAt(bytes: Buffer, at: number): ProcessState {
  const [alarm, wakes] = [numberAt(bytes, at + ALARM), numberAt(bytes, at + WAKES)];
  const event = numberAt(bytes, at + EVENT);
  const called = numberAt(bytes, at + CALLED);
  const due = Math.min(alarm > 0 ? alarm : Infinity, wakes > 0 ? wakes : Infinity);
  return {
    real: numberAt(bytes, at + REAL),
    due: due === Infinity ? null : due,
    isIdle: wakes !== 0 && numberAt(bytes, at + SIGNALS) === numberAt(bytes, at + HANDLED_SIGNALS),
    waitsFor: event === 0 ? null : waitOf(event >>> 24),
    wasCalled: called > 0,
    isAwaited: called === AWAITED,
    pendingSignals: numberAt(bytes, at + SIGNALS) - numberAt(bytes, at + HANDLED_SIGNALS),
    hasLogged: numberAt(bytes, at + LOGGED) > 0,
  };
}

function numberAt(bytes: Buffer, at: number): number {
  return bytes.readUInt32LE(at) + bytes.readInt32LE(at + 4) * 2 ** 32;
}

function waitOf(kind: number): WaitsFor {
  if (kind === CLIENT) return 'client';
  if (kind === TIME) return 'time';
  return OTHERS.has(kind) ? 'others' : 'server';
}
