import { ImpureProcessError } from '../../../sim/index.ts';
import { thrownText } from '../../../sim/primitives/values/thrown-text.ts';
import { ConfigurationError } from '../../../platform/programs/program-error.ts';

/** V8 reserves gigabytes of address space for each memory, however small, so the program's demand is not the cause. */
const NO_WASM_MEMORY = /^WebAssembly\b.*(?:could not allocate memory|Out of memory)/;

const NO_BUFFER = /^Array buffer allocation failed/;

/** A machine that cannot allocate this much is short of memory. Otherwise, the program has asked for too much. */
const PROBE_BYTES = 256 * 2 ** 20;

/** If the real machine's lack of memory has caused an error, returns the error that ends the run without a verdict. */
export function hostFailureOf(error: unknown, canAllocate = hasRoomFor): ImpureProcessError | null {
  if (!(error instanceof Error) || error.name !== 'RangeError') return null;
  const { message } = error;
  const isHosts = NO_WASM_MEMORY.test(message) || (NO_BUFFER.test(message) && !canAllocate(PROBE_BYTES));
  return isHosts ? outOfHostMemory(error) : null;
}

/** The error for an allocation that has failed through no fault of the program. */
export function outOfHostMemory(error: unknown): ImpureProcessError {
  const message = `the machine that runs Lockstep is out of memory (${thrownText(error)}): use fewer --jobs, or raise its limit`;
  return new ImpureProcessError('call', message, new ConfigurationError(message));
}

/** The error for a callback of the system's definition that has thrown. It ends the run without a verdict. */
export function callbackFailure(what: string, error: unknown): ImpureProcessError {
  if (error instanceof ImpureProcessError) return error;
  const cause = error instanceof Error ? error : new Error(thrownText(error));
  return new ImpureProcessError('change', `${what} throws an error: ${cause.message}`, cause);
}

function hasRoomFor(bytes: number): boolean {
  try {
    return new ArrayBuffer(bytes).byteLength > 0;
  } catch {
    return false;
  }
}
