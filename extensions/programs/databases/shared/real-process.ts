/** Sends a signal to a server process, which may already have exited. Returns whether the process existed. */
export function signal(pid: number, name: NodeJS.Signals | 0): boolean {
  // The pid 0 would signal the whole process group.
  if (pid <= 0) return false;
  try {
    return process.kill(pid, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
    throw error;
  }
}
