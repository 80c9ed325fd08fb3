import type { Seed } from '../../../../../reports/index.ts';
import { streams } from '../../../../../sim/index.ts';

/** The processors of consecutive seeds. The list's length is odd, so each number occurs with and without a shared process. */
const PROCESSORS = [4, 4, 2, 8, 4, 2, 8, 1, 3];

/** Consecutive seeds take turns instead of drawing, so that the shortest ranges already have every environment. */
function turnOf(seed: Seed): number {
  return typeof seed === 'number'
    ? seed
    : streams(seed)
        .stream('environment')
        .int(0, 2 * PROCESSORS.length - 1);
}

/** Whether a seed runs all tests of a package in one process, as `go test` does. The others run each test alone. */
export function sharesProcess(seed: Seed): boolean {
  return turnOf(seed) % 2 === 0;
}

/** The number of processors that a run reports. Like Go, it ignores a `GOMAXPROCS` that is no positive number. */
export function processorsOf(seed: Seed, { GOMAXPROCS = '' }: Readonly<Record<string, string>>): number {
  const given = /^\+?\d{1,9}$/.test(GOMAXPROCS) ? Number(GOMAXPROCS) : 0;
  return given > 0 ? given : (PROCESSORS[turnOf(seed) % PROCESSORS.length] ?? 1);
}
