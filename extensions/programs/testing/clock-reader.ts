/**
 * Runs a fixed-length loop that reads the clock in each iteration, and returns its virtual duration in ms.
 */
export function loop(iterations: number): number {
  const start = Date.now();
  let elapsed = 0;
  for (let iteration = 0; iteration < iterations; iteration++) elapsed = Date.now() - start;
  return elapsed;
}

/** Busy-waits on the clock, and returns by how many virtual milliseconds the wait overshoots. */
export function busyWait(milliseconds: number): number {
  const end = Date.now() + milliseconds;
  while (Date.now() < end);
  return Date.now() - end;
}
