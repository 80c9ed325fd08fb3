import { signed } from './byte-reader.ts';
import { unsigned } from './byte-writer.ts';

/**
 * Re-encodes the changes of an integer that holds a timestamp, by subtracting the elapsed time from each
 * difference, which leaves almost zero. Returns null unless that saves a fifth of the size: other values often repeat
 * those of another field, and compress better unchanged.
 *
 * `distances` has the number of versions between changes, and `times` has the time of each version.
 */
export function withoutTime(
  codes: readonly number[],
  distances: readonly number[],
  times: readonly number[],
): readonly number[] | null {
  let [version, last, length, timedLength] = [0, 0, 0, 0];
  const timed = codes.map((code, i) => {
    version += distances[i] ?? 0;
    if (code % 2 !== 0) return code;
    const now = times[version] ?? 0;
    const without = 2 * unsigned(signed(code / 2) - (now - last));
    last = now;
    length += Math.log2(code + 1);
    timedLength += Math.log2(without + 1);
    return without;
  });
  return timedLength < 0.8 * length ? timed : null;
}
