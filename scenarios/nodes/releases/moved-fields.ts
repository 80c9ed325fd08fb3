/** A field that two versions keep in different places, as lists of keys. */
export interface Move {
  readonly from: readonly string[];
  readonly to: readonly string[];
}

/** Returns the fields below `root` that an earlier version keeps elsewhere, each after its parent. */
export function movesOf(
  earlier: readonly string[],
  current: readonly string[],
  root: 'state' | 'disk',
): readonly Move[] {
  return current
    .flatMap((path, position) => {
      const before = earlier[position] ?? path;
      const [[first, ...to], [, ...from]] = [path.split('.'), before.split('.')];
      return first === root && before !== path ? [{ from, to }] : [];
    })
    .sort((a, b) => a.to.length - b.to.length);
}

/** Returns an earlier version's value with those fields in their current places too. Without a move, that is the value itself. */
export function withMoves<T>(value: T, moves: readonly Move[]): T {
  return moves.reduce((moved, { from, to }) => withValue(moved, to, from.reduce(childOf, value)) as T, value);
}

function childOf(parent: unknown, key: string): unknown {
  return (parent as Readonly<Record<string, unknown>> | null | undefined)?.[key];
}

function withValue(parent: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  // An absent part, such as a null reservation, has no fields.
  if (value === undefined) return parent;
  return { ...(parent as object), [key]: withValue(childOf(parent, key), rest, value) };
}
