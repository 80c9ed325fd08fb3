/** Sends a signal to a process of the server, which may have ended by itself. Returns whether it was there. */
export function signal(pid: number, name: NodeJS.Signals | 0): boolean {
  // 0 would be all processes of this group.
  if (pid <= 0) return false;
  try {
    return process.kill(pid, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
    throw error;
  }
}
