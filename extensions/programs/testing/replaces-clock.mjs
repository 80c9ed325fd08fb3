/** Returns whether `Date.now` and `Math.random` are replaced, as test libraries replace them. */
const areReplaced = () => [Date.now() === 7, Math.random() === 0.5];

const before = areReplaced();
Date.now = () => 7;
Object.defineProperty(globalThis.Math, 'random', { value: () => 0.5 });
export const seen = { before, after: areReplaced() };
