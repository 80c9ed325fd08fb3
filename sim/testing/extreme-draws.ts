import { Stream } from '../primitives/random/stream.ts';
import { repair, sabotage } from './sabotage.ts';

/** Calls `draw` while every random integer is at one end of its range, and only the listed probabilities come true. */
export function withExtremeDraws<R>(end: 'min' | 'max', chances: readonly number[], draw: () => R): R {
  sabotage<Stream, [number, number], number>(Stream.prototype, 'int', (_self, _original, min, max) =>
    end === 'min' ? min : max,
  );
  sabotage<Stream, [number], boolean>(Stream.prototype, 'chance', (_self, _original, p) =>
    chances.includes(p),
  );
  try {
    return draw();
  } finally {
    repair();
  }
}
