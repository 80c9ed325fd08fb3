import { ImpureProcessError } from '../../../../sim/index.ts';
import { unsupported } from '../../node/unsupported/unsupported.ts';
import { BoundaryError } from '../../../../platform/programs/boundary-error.ts';
import { ExitError, currentProgramOrNull } from '../../runtime/current.ts';

const RECURSION_HINT = 'Check that it ends, or use less deeply nested data.';

/**
 * Ends the run without a verdict, because Lockstep has failed at its boundary to a Go program. The program must not get
 * an errno for that: it would go on, and then pass or fail for a reason that Linux does not have.
 */
export function boundaryFailure(cause: unknown): never {
  if (cause instanceof ImpureProcessError) currentProgramOrNull()?.termination.failRun(cause);
  if (cause instanceof ImpureProcessError || cause instanceof ExitError) throw cause;
  const inner = cause instanceof Error ? cause : new Error(String(cause));
  // A trap, such as an access outside the memory, is the program's crash, as a segmentation fault is on Linux.
  if (inner.name === 'RuntimeError') throw inner;
  // WebAssembly keeps the frames of a recursion on the thread's own stack, where Go would grow its stack to 1 GB.
  if (inner instanceof RangeError && inner.message.includes('call stack'))
    unsupported('a recursion of thousands of calls in Go', RECURSION_HINT, boundaryFailure);
  const running = currentProgramOrNull();
  const message = `a call of the Go program ${running?.name ?? ''} has failed: ${inner.message}`;
  const error = new BoundaryError(message, inner);
  running?.termination.failRun(error);
  throw error;
}
