import { setTimeout as sleep } from 'node:timers/promises';

/** Sends one write, and resolves with whether it was acknowledged. */
export type Write = () => Promise<boolean>;

/** A client tries each write this often, with a pause in milliseconds between the attempts. */
const ATTEMPTS = 4;
const PAUSE_MS = 500;

/** The share of a second's writes that must succeed at their first attempt. */
const SERVED_SHARE = 0.9;

/** The writes that began in one second. */
export interface Second {
  begun: number;
  /** The times at which first attempts were acknowledged, in seconds since the load began, in ascending order. */
  readonly servedAt: number[];
}

/** Begins `rates[n]` writes in the nth second, however many are still pending. Resolves when all have ended. */
export async function runOpenLoad(write: Write, rates: readonly number[]): Promise<readonly Second[]> {
  const startedAt = performance.now();
  const elapsed = (): number => (performance.now() - startedAt) / 1000;
  let pending = 0;
  const send = async (second: Second): Promise<void> => {
    pending += 1;
    let isServed = await write();
    if (isServed) second.servedAt.push(elapsed());
    for (let attempt = 1; attempt < ATTEMPTS && !isServed; attempt += 1)
      isServed = await sleep(PAUSE_MS).then(write);
    pending -= 1;
  };
  const seconds: Second[] = [];
  for (const [number, rate] of rates.entries()) {
    const second: Second = { begun: 0, servedAt: [] };
    seconds.push(second);
    while (second.begun < rate) {
      await sleep(10);
      const due = rate * Math.min(1, elapsed() - number);
      for (; second.begun < due; second.begun += 1) void send(second);
    }
  }
  while (pending > 0) await sleep(100);
  return seconds;
}

/**
 * Returns how many seconds after the second `from` the service is back for good, or null if it is not. That is when 90 %
 * of one second's writes have been acknowledged, if each later second reaches that share too.
 */
export function recoveryOf(seconds: readonly Second[], from: number): number | null {
  const times = seconds
    .slice(from)
    .map(({ begun, servedAt }) => servedAt[Math.ceil(SERVED_SHARE * begun) - 1]);
  const first = times[times.lastIndexOf(undefined) + 1];
  return first === undefined ? null : first - from;
}

/** Returns the writes per second that are acknowledged to clients which each keep one write pending. */
export async function capacityOf(write: Write, clients: number, seconds: number): Promise<number> {
  const startedAt = performance.now();
  let served = 0;
  const client = async (): Promise<void> => {
    while (performance.now() - startedAt < 1000 * seconds) {
      if (await write()) served += 1;
      else await sleep(PAUSE_MS);
    }
  };
  await Promise.all(Array.from({ length: clients }, client));
  return (1000 * served) / (performance.now() - startedAt);
}
