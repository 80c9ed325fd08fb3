/** The time that the command's own pending work gets to finish. */
const GRACE_MS = 1000;

/**
 * Ends the process once all output is written, even if a loaded module has left a handle open, such as a
 * listening server. A process with nothing left to do ends at once.
 */
export function endWithoutLeftovers(): void {
  const exitIfFlushed = (): void => {
    if (process.stdout.writableLength + process.stderr.writableLength === 0) process.exit();
  };
  setInterval(exitIfFlushed, GRACE_MS).unref();
}
