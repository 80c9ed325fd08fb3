/** The virtual milliseconds that a loop of fixed length takes which reads the clock in each iteration. */
export function loop(iterations: number): number {
  const start = Date.now();
  let elapsed = 0;
  for (let iteration = 0; iteration < iterations; iteration++) elapsed = Date.now() - start;
  return elapsed;
}

/** By how many virtual milliseconds a busy wait overshoots. */
export function busyWait(milliseconds: number): number {
  const end = Date.now() + milliseconds;
  while (Date.now() < end);
  return Date.now() - end;
}
