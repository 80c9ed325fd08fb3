import type { Micros } from '../../../../sim/index.ts';
import type { ChildProcesses } from '../../os/processes/child-processes.ts';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { unsupported, unsupportedFunction } from '../unsupported/unsupported.ts';

const BLOCKING_HINT = 'Await a promise or a timer: a program that blocks stops the whole simulation.';

/** A thread's latest call of `Atomics.wait`. */
interface Wait {
  readonly cells: Int32Array;
  readonly at: number;
  readonly until: Micros;
}

/** The waits of each node's threads. */
const waits = new WeakMap<ChildProcesses, Map<RunningProgram, Wait>>();

/**
 * Implements `Atomics.wait`, which programs use as a blocking sleep. No other thread runs during the call, so a wait
 * always times out.
 */
function wait(cells: Int32Array, at: number, value: number, ms = Infinity): string {
  if (Atomics.load(cells, at) !== value) return 'not-equal';
  if (!Number.isFinite(Number(ms))) return unsupported('Atomics.wait', BLOCKING_HINT, wait);
  const own = program();
  own.kernel.spend(Math.max(0, Number(ms)) * 1000);
  const known = waits.get(own.childProcesses) ?? new Map<RunningProgram, Wait>();
  waits.set(own.childProcesses, known.set(own, { cells, at, until: own.kernel.now }));
  return 'timed-out';
}

/** Implements `Atomics.notify`. Ends the run if it would have woken a thread, which has already continued as after a timeout. */
function notify(cells: Int32Array, at: number, count?: number): number {
  const woken = Atomics.notify(cells, at, count);
  const { childProcesses, kernel } = program();
  for (const other of waits.get(childProcesses)?.values() ?? [])
    if (count !== 0 && other.until > kernel.now && isSameCell(cells, at, other))
      unsupported('Atomics.notify to wake a thread', BLOCKING_HINT, notify);
  return woken;
}

/** Each thread has its own object for shared memory, so only a change shows that two are the same. */
function isSameCell(cells: Int32Array, at: number, other: Wait): boolean {
  const before = other.cells[other.at];
  const own = new Uint8Array(cells.buffer, cells.byteOffset + at * cells.BYTES_PER_ELEMENT);
  Atomics.xor(own, 0, 1);
  const isSame = other.cells[other.at] !== before;
  Atomics.xor(own, 0, 1);
  return isSame;
}

/** The global `Atomics` of programs. */
export const SimulatedAtomics = Object.create(Atomics, {
  wait: { value: wait },
  notify: { value: notify },
  waitAsync: { value: unsupportedFunction('Atomics.waitAsync', BLOCKING_HINT) },
}) as typeof Atomics;
