import { Stream } from './stream.ts';
import { streams } from './streams.ts';
import type { Streams } from './streams.ts';

/**
 * Records the random draws of a first run, and replays them in later runs that resemble it. A draw is keyed
 * by its stream and its time, so a message that is omitted from a later run does not change the delays of
 * other messages.
 */
export class RepeatedDraws {
  private readonly seed: number | string;
  /**
   * The calls of `chance` that returned true in the first run, in order. Each entry has the name of its
   * random stream, and the key with which {@link set} can override that result.
   */
  readonly came: { readonly name: string; readonly key: string }[] = [];
  private readonly drawn = new Map<string, unknown>();
  private isFirst = true;

  constructor(seed: number | string) {
    this.seed = seed;
  }

  /** Overrides the value of one draw for all later runs. */
  set(key: string, value: number | boolean): void {
    this.drawn.set(key, value);
  }

  /** Returns the random streams for the next run. `now` returns that run's current time. */
  next(now: () => number): Streams {
    const { drawn, came: hits, isFirst } = this;
    this.isFirst = false;
    const own = streams(this.seed);
    const built = new Map<string, Stream>();
    const times = new Map<string, number>();
    const repeatDraw = <V>(name: string, draw: () => V): V => {
      const moment = `${name} ${now()}`;
      const time = times.get(moment) ?? 0;
      times.set(moment, time + 1);
      const key = drawKey(name, now(), time);
      if (!isFirst && drawn.has(key)) return drawn.get(key) as V;
      const value = draw();
      if (isFirst && !drawn.has(key)) drawn.set(key, value);
      if (isFirst && value === true) hits.push({ name, key });
      return value;
    };
    return {
      stream(name) {
        const known =
          built.get(name) ?? new RepeatedStream(own.stream(name), (draw) => repeatDraw(name, draw));
        built.set(name, known);
        return known;
      },
      redraw: (seed) => own.redraw(seed),
    };
  }
}

/** Returns the key of a draw. `index` counts the draws of the same stream at the same time, from 0. */
export function drawKey(name: string, at: number, index: number): string {
  return `${name} ${at} ${index}`;
}

class RepeatedStream extends Stream {
  private readonly own: Stream;
  private readonly replay: <V>(draw: () => V) => V;

  constructor(own: Stream, repeatDraw: <V>(draw: () => V) => V) {
    super('');
    this.own = own;
    this.replay = repeatDraw;
  }

  override int(min: number, max: number): number {
    return this.replay(() => this.own.int(min, max));
  }

  override chance(p: number): boolean {
    return this.replay(() => this.own.chance(p));
  }
}
