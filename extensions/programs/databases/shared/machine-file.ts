import { closeSync, fchmodSync, ftruncateSync, openSync, readSync, writeSync } from 'node:fs';
import { signal } from './real-process.ts';

/** The number of process slots in the machine file. The layout must match `clock/server-processes.c`. */
const MAX_PROCESSES = 4096;
const HEADER_BYTES = 32;
const PROCESS_BYTES = 64;
/** The offset of the per-process random seeds. It must match `clock/machine-clock.c`. */
const SEEDS = HEADER_BYTES + MAX_PROCESSES * PROCESS_BYTES;
const SEED_BYTES = 8;
/** The offset of the flag that `clock/machine-clock.c` sets when it is loaded. */
const IS_LOADED = SEEDS + MAX_PROCESSES * SEED_BYTES;
/** The header offsets of the random seed, the disk-full flag and the last assigned pid. */
const RANDOM = 8;
const FULL = 16;
const LAST = 24;
/** The offsets of the fields within a process slot. */
const REAL = 0;
const ALARM = 8;
const WAKES = 16;
const CALLED = 24;
const SIGNALS = 32;
const HANDLED_SIGNALS = 40;
const EVENT = 48;
const LOGGED = 56;

/** The value of the `CALLED` field when a standby's startup process is waiting for this process. */
const AWAITED = 3;

/** The first pid for processes that start within {@link MachineFile.withReservedPids}. */
const FIRST_RESERVED_PID = 4000;

/** PostgreSQL's wait event classes, which are the high byte of a wait event. */
const CLIENT = 6;
const TIME = 9;
/** The wait event classes that mean waiting for another session: locks and buffer pins. */
const OTHERS = new Set([3, 4]);

type WaitsFor = 'others' | 'time' | 'client' | 'server';

/** The current state of a server process, as read from the machine file. */
export interface ProcessState {
  /** The process's pid on the real machine, or 0 if it has exited. */
  readonly realPid: number;
  /** The time of the process's next timer, or null if it has none. */
  readonly due: number | null;
  /**
   * Whether the process is waiting, for time to pass or for another process, and has no unhandled signals.
   */
  readonly isIdle: boolean;
  /**
   * What the process waits for, if the server reports it: another session, time, its client, or another
   * server process.
   */
  readonly waitsFor: WaitsFor | null;
  /** Whether another process has woken this process since {@link MachineFile.clear}. */
  readonly wasWoken: boolean;
  /** Whether a standby's startup process has woken this process, and is waiting for it to abort its query. */
  readonly isAwaited: boolean;
  /** The number of signals sent to the process since it began to wait. */
  readonly pendingSignals: number;
  /** Whether the process has written to the write-ahead log since {@link MachineFile.clear}. */
  readonly hasLogged: boolean;
}

/** The offsets of the process flags that the simulator can clear. */
const FIELDS = { alarm: ALARM, called: CALLED, logged: LOGGED } as const;

/** The file that a real server shares with the simulator: the clock, the random numbers and the disk of its machine. Times are in microseconds. */
export class MachineFile {
  private readonly file: number;
  private readonly head = Buffer.alloc(LAST);

  constructor(path: string) {
    // The server may run as another user. Nobody else can open the folder.
    this.file = openSync(path, 'w+');
    fchmodSync(this.file, 0o666);
    ftruncateSync(this.file, IS_LOADED + 8);
  }

  /** Whether a process has loaded the library that reads this file. */
  get isLoaded(): boolean {
    const flag = Buffer.alloc(1);
    readSync(this.file, flag, 0, 1, IS_LOADED);
    return flag[0] === 1;
  }

  /** Sets the machine's clock, the seed of its next random numbers, and whether its disk is full. */
  set(now: number, random: number, isFull = false): void {
    this.head.writeBigInt64LE(BigInt(now));
    this.head.writeBigUInt64LE(BigInt(random), RANDOM);
    this.head.writeBigInt64LE(isFull ? 1n : 0n, FULL);
    writeSync(this.file, this.head, 0, LAST, 0);
  }

  /**
   * Sets the seed of a server process's next random numbers to the first eight of `bytes`. By default, they
   * are derived from its pid.
   */
  seed(pid: number, bytes: Uint8Array): void {
    writeSync(this.file, bytes, 0, SEED_BYTES, SEEDS + pid * SEED_BYTES);
  }

  /**
   * Runs work whose new processes get reserved pids, so that the pids of all other processes stay the same.
   */
  async withReservedPids<T>(work: () => Promise<T>): Promise<T> {
    const { last } = this;
    this.last = FIRST_RESERVED_PID;
    try {
      return await work();
    } finally {
      this.last = last;
    }
  }

  /** The most recently assigned pid. */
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

  /** Returns the states of several processes, from a single read of the file. */
  processes(pids: readonly number[]): readonly ProcessState[] {
    const [first, last] = [Math.min(...pids), Math.max(...pids)];
    if (pids.length === 0) return [];
    const bytes = Buffer.allocUnsafe((last - first + 1) * PROCESS_BYTES);
    readSync(this.file, bytes, 0, bytes.length, positionOf(first));
    return pids.map((pid) => stateAt(bytes, (pid - first) * PROCESS_BYTES));
  }

  /** Sends signals to a process. It does not count as idle until it has handled them. */
  signal(pid: number, ...names: readonly NodeJS.Signals[]): void {
    const count = Buffer.alloc(8);
    const at = positionOf(pid) + SIGNALS;
    readSync(this.file, count, 0, 8, at);
    count.writeBigInt64LE(count.readBigInt64LE() + 1n);
    writeSync(this.file, count, 0, 8, at);
    const { realPid } = this.process(pid);
    for (const name of names) signal(realPid, name);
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
    realPid: numberAt(bytes, at + REAL),
    due: due === Infinity ? null : due,
    isIdle: wakes !== 0 && numberAt(bytes, at + SIGNALS) === numberAt(bytes, at + HANDLED_SIGNALS),
    waitsFor: event === 0 ? null : waitOf(event >>> 24),
    wasWoken: called > 0,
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
