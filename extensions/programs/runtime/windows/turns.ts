import type { Stream } from '../../../../sim/index.ts';

const TURNS_IN_A_ROUND = 6;

/** The remainder of the numeric seeds that have each fault. Silent connections have the remainder 5. */
const TURNS = { restartAll: 0, stalls: 1, longOutage: 2, powerOutage: 3, abandon: 4 };

/** Whether a seed is one of the sixth that has a fault. Numeric seeds take turns, so that a short range has each. */
export function hasTurn(fault: keyof typeof TURNS, seed: number | string, stream: Stream): boolean {
  const turn = Number.isSafeInteger(Number(seed)) ? Number(seed) : stream.int(1, TURNS_IN_A_ROUND);
  return turn % TURNS_IN_A_ROUND === TURNS[fault];
}

/** Counts the turns of one fault from 0, so that its variants can take turns too. A seed that is a text draws a number. */
export function roundOf(seed: number | string, stream: Stream): number {
  return Number.isSafeInteger(Number(seed))
    ? Math.floor(Number(seed) / TURNS_IN_A_ROUND)
    : stream.int(0, 2 ** 30);
}
