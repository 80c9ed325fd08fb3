/** Replaces the clock and the random numbers, as libraries for tests do. */
const areReplaced = () => [Date.now() === 7, Math.random() === 0.5];

const before = areReplaced();
Date.now = () => 7;
Object.defineProperty(globalThis.Math, 'random', { value: () => 0.5 });
export const seen = { before, after: areReplaced() };
