import { Stream } from './stream.ts';

/** The named random streams of one seed. */
export interface Streams {
  /**
   * Returns the stream with the given name, and creates it on first use. A name is a path that states the
   * purpose, such as `timers/ctrl1/election` or `network/ctrl1→ctrl2/append`. Streams are independent, so an
   * extra draw in one does not shift any other.
   */
  stream(name: string): Stream;
  /** Reseeds all existing and future streams with another seed. */
  redraw(seed: number | string): void;
}

/**
 * Returns the named random streams of a seed. A number and its decimal string (`42` and `'42'`) give the same
 * streams.
 */
export function streams(seed: number | string): Streams {
  const built = new Map<string, Stream>();
  let current = seed;
  const pathOf = (name: string): string => `${current}\u0000${name}`;
  // Alea is used because its seeding is not linear. Two xor128 streams whose names differ in one letter
  // differ by the same sequence under every seed, so a campaign would never see some combinations of delays.
  return {
    stream(name) {
      const known = built.get(name);
      if (known !== undefined) return known;
      const fresh = new Stream(pathOf(name));
      built.set(name, fresh);
      return fresh;
    },
    redraw(other) {
      current = other;
      for (const [name, stream] of built) stream.restart(pathOf(name));
    },
  };
}
