import { count, durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import type { Micros } from '../../../../sim/index.ts';
import { formatFrame, framesIn, ownFrames, shortFrame, shortPlace } from './frames.ts';
import type { Frame } from './frames.ts';

/** A goroutine that does not run. */
export interface Goroutine {
  /** A later goroutine has a higher id. */
  readonly id: number;
  /** What it waits for, as Go names it, or `runnable`. */
  readonly reason: string;
  readonly waited: Micros;
  /** Whether Go's collector has proven that nothing can wake it. */
  readonly isLeaked: boolean;
  /** Its stack, innermost function first. */
  readonly frames: readonly Frame[];
  /** The innermost function outside the standard library, or null if there is none. */
  readonly own: Frame | null;
  /** Its `go` statement, or null for the main goroutine. */
  readonly createdBy: Frame | null;
  /** The goroutines that hold the lock for which it waits, and where they have taken it. */
  readonly holders: readonly { readonly id: number; readonly frame: Frame }[];
}

/** The list that `overlay/runtime/inspect.go` prints. */
export interface GoroutineList {
  readonly goroutines: readonly Goroutine[];
  /** Whether any timer of the program is pending. */
  readonly hasTimers: boolean;
}

/** The waits that are short in a healthy program. A goroutine in any other may just be idle. */
const SUSPICIOUS = /^(?:sync\.(?:RW)?Mutex|chan send)/;

/** The waits that only another goroutine or a timer can end. */
const INTERNAL_WAIT = /^(?:chan |select|sync\.)/;

/** Whether a goroutine with code of the project on its stack waits for a channel or for package sync. */
export function isBlocked({ own, reason }: Goroutine): boolean {
  return own !== null && INTERNAL_WAIT.test(reason);
}

/** Whether a goroutine waits for something that takes no long time in a healthy program. */
export function isSuspicious({ reason }: Goroutine): boolean {
  return SUSPICIOUS.test(reason);
}

/** Whether the project's code has called a function of package testing, such as `t.Log` or `t.Run`, that has not returned. */
export function isInTesting({ frames, own }: Goroutine): boolean {
  return own !== null && frames.slice(0, frames.indexOf(own)).some(({ name }) => name.startsWith('testing.'));
}

/** Parses a list of goroutines. `packages` are the program's packages outside the standard library. */
export function parseGoroutines(listing: string, packages: ReadonlySet<string>): GoroutineList {
  const entries = listing.matchAll(/^goroutine (\d+) (alive|leaked) (\d+) (.*)\n((?:.+\n?)*)/gm);
  const goroutines = Array.from(entries, ([, id, status, nanos, reason = '', text = '']): Goroutine => {
    const [stack = '', ...holds] = text.split(/^held by /m);
    const frames = framesIn(stack);
    const [, creator, place] = /^created by (\S+).*\n(\t.*)/m.exec(stack) ?? [];
    return {
      id: Number(id),
      reason,
      waited: Math.round(Number(nanos) / 1000),
      isLeaked: status === 'leaked',
      frames,
      own: ownFrames(frames, packages)[0] ?? null,
      createdBy: framesIn(`${creator}()\n${place}`)[0] ?? null,
      holders: holds.flatMap((hold) => framesIn(hold).map((frame) => ({ id: parseInt(hold, 10), frame }))),
    };
  });
  return {
    goroutines: goroutines.filter(({ frames }) => frames.some(({ name }) => !name.startsWith('runtime.'))),
    hasTimers: !listing.startsWith('timers 0'),
  };
}

/**
 * Describes where goroutines wait, with one line for all that wait at the same place, and below it the holders of their
 * lock. Those that have waited longest come first, but all that wait for a mutex or to send precede the others. The
 * holders are looked up in `all`.
 */
export function describeGoroutines(shown: readonly Goroutine[], all = shown): readonly string[] {
  const groups = new Map<string, { readonly first: Goroutine; size: number }>();
  for (const goroutine of shown.toSorted((a, b) => b.waited - a.waited)) {
    const key = placeOf(goroutine) + formatTestLine(goroutine);
    const group = groups.getOrInsert(key, { first: goroutine, size: 0 });
    group.size += 1;
  }
  const rank = (goroutine: Goroutine): number => Number(isSuspicious(goroutine));
  return [...groups.values()]
    .sort((a, b) => rank(b.first) - rank(a.first))
    .flatMap(({ first, size }) => {
      const others = size === 1 ? '' : `, and ${count(size - 1)} more`;
      const holders = new Set(first.holders.map((holder) => `  ${describeHolder(first, holder, all)}`));
      return [`${placeOf(first)}${formatWait(first)}${others}${formatTestLine(first)}`, ...holders];
    });
}

/** Formats goroutines with their whole stacks, in the order of their creation. */
export function formatGoroutines(goroutines: readonly Goroutine[]): readonly string[] {
  return goroutines
    .toSorted((a, b) => a.id - b.id)
    .flatMap((goroutine) => [
      `goroutine ${goroutine.id}: ${goroutine.reason}${formatWait(goroutine)}`,
      ...goroutine.frames.map((frame) => `  ${formatFrame(frame)}`),
      ...(goroutine.createdBy === null ? [] : [`  created by ${formatFrame(goroutine.createdBy)}`]),
      ...goroutine.holders.map(({ id, frame }) => `  goroutine ${id} took the lock in ${formatFrame(frame)}`),
    ]);
}

/** Names the outermost line of a test file on a goroutine's stack, after a comma; empty if that is its innermost own one. */
export function formatTestLine({ frames, own }: Goroutine): string {
  const frame = frames.findLast(({ place }) => /_test\.go:\d+$/.test(place));
  return frame === undefined || frame === own ? '' : `, called from ${shortPlace(frame.place)}`;
}

/** Describes where a goroutine waits, and for what. */
export function placeOf({ own, frames, reason }: Goroutine): string {
  const frame = own ?? frames.at(-1);
  return `${frame === undefined ? 'a goroutine' : shortFrame(frame)} ${reason === 'runnable' ? 'is' : 'in'} ${reason}`;
}

function formatWait({ waited }: Goroutine): string {
  return waited === 0 ? '' : ` for ${durationOfMicros(waited)}`;
}

function describeHolder(
  waiter: Goroutine,
  { id, frame }: Goroutine['holders'][number],
  all: readonly Goroutine[],
): string {
  if (id === waiter.id) return `it holds that lock itself, since ${shortFrame(frame)}`;
  const holder = all.find((each) => each.id === id);
  const now = holder === undefined ? 'has ended' : `is now at ${placeOf(holder)}${formatTestLine(holder)}`;
  return `the lock was taken in ${shortFrame(frame)} by a goroutine that ${now}`;
}
