import { count, durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { withOriginalNames } from '../compile/linux-overlay.ts';

/** A function on a goroutine's stack. */
export interface Frame {
  /** With its package: `net/http.(*conn).serve`. */
  readonly name: string;
  /** The file and line. */
  readonly place: string;
}

/** The waits that are short in a healthy program. A goroutine in any other may just be idle. */
const SUSPICIOUS = /^(?:sync\.(?:RW)?Mutex|chan send)/;

/** Parses a stack as Go prints it, innermost function first. */
export function framesIn(stack: string): readonly Frame[] {
  return Array.from(stack.matchAll(/^(\S+)\(.*\)\n\t(.+:\d+)/gm), ([, name = '', place = '']) => ({
    name,
    place,
  }));
}

/** Shortens a file and line to the file's own folder, without the path and the version of its module. */
export function shortPlace(place: string): string {
  return place
    .split('/')
    .slice(-2)
    .join('/')
    .replace(/^[^/]*@[^/]*\//, '');
}

/**
 * Describes the list of `overlay/runtime/inspect.go`, with one line for all goroutines that wait at the same place. Those
 * that have waited longest come first, but all that wait for a mutex or to send precede the others. `packages` are the
 * program's packages outside the standard library.
 */
export function describeGoroutines(listing: string, packages: ReadonlySet<string>): readonly string[] {
  const groups = new Map<
    string,
    { readonly reason: string; readonly frame: Frame; micros: number; size: number }
  >();
  for (const [, nanos, reason = '', stack = ''] of listing.matchAll(/^waiting (\d+) (.*)\n((?:.+\n?)*)/gm)) {
    const frames = framesIn(withOriginalNames(stack));
    const frame = frames.find(({ name }) => isIn(packages, name)) ?? frames.at(-1);
    if (frame === undefined) continue;
    const group = groups.get(`${reason} ${frame.place}`) ?? { reason, frame, micros: 0, size: 0 };
    groups.set(`${reason} ${frame.place}`, group);
    group.micros = Math.max(group.micros, Math.round(Number(nanos) / 1000));
    group.size += 1;
  }
  const rank = (reason: string): number => Number(SUSPICIOUS.test(reason));
  return [...groups.values()]
    .sort((a, b) => rank(b.reason) - rank(a.reason) || b.micros - a.micros)
    .map(({ reason, frame, micros, size }) => {
      const others = size === 1 ? '' : `, and ${count(size - 1)} more`;
      const name = frame.name.slice(frame.name.lastIndexOf('/') + 1).replaceAll('%2e', '.');
      return `${name} (${shortPlace(frame.place)}) in ${reason} for ${durationOfMicros(micros)}${others}`;
    });
}

/** A function's name begins with the path of its package, in whose last element a dot is escaped. */
function isIn(packages: ReadonlySet<string>, name: string): boolean {
  const path = name.slice(0, name.indexOf('.', name.lastIndexOf('/') + 1)).replaceAll('%2e', '.');
  return path === 'main' || packages.has(path);
}
