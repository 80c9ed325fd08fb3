import { setTimeout as wait } from 'node:timers/promises';

/** The lines that the server has acknowledged, for the test. */
export const confirmed: string[] = [];

for (let line = 1; line < 500; line += 1) {
  try {
    const { ok } = await fetch(`http://server/${line}`, { signal: AbortSignal.timeout(500) });
    if (ok) confirmed.push(String(line));
  } catch {
    // It is unknown whether the server has stored the line.
  }
  await wait(20);
}
