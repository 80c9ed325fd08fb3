/**
 * Searches for a minimal sublist of the items. The generator yields each sublist to try, and receives whether
 * it is sufficient. No single item can be removed from the result.
 */
export function* fewestNeeded<I>(items: readonly I[]): Generator<readonly I[], readonly I[], boolean> {
  let needed = items;
  let size = needed.length;
  while (size >= 1) {
    const before = needed.length;
    // Work from the end, because an item that only leads to a removed one can then be removed too.
    for (let end = needed.length; end > 0; end -= size) {
      const fewer = [...needed.slice(0, Math.max(0, end - size)), ...needed.slice(end)];
      if (yield fewer) needed = fewer;
    }
    if (size > 1) size = Math.min(Math.floor(size / 2), Math.max(1, needed.length));
    else if (needed.length === before) break;
  }
  return needed;
}
