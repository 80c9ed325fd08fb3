/** Gives objects the contents that they had when the snapshot was taken. It can be called any number of times. */
export type Restore = () => void;

type Fields = Record<string, unknown>;

/**
 * Records the contents of all objects, arrays, maps and sets that `root` leads to, apart from the `constants`.
 *
 * They are restored in place, so that the closures which refer to them stay valid. The variables of closures, private `#`
 * fields and the positions of generators are out of reach, and keep their later values.
 */
export function snapshotOf(root: object, constants: readonly object[] = []): Restore {
  const restores: Restore[] = [];
  const seen = new Set<unknown>([...constants, root]);
  const pending = [root];
  for (let object = pending.pop(); object !== undefined; object = pending.pop()) {
    const { parts, restore } = contentsOf(object);
    restores.push(restore);
    for (const part of parts) {
      if (typeof part !== 'object' || part === null || seen.has(part)) continue;
      seen.add(part);
      pending.push(part);
    }
  }
  return () => {
    for (const restore of restores) restore();
  };
}

/** The values that one object holds directly, and the function that puts them back. */
interface Contents {
  readonly parts: readonly unknown[];
  readonly restore: Restore;
}

function contentsOf(object: object): Contents {
  if (Array.isArray(object)) return itemsOf(object);
  if (object instanceof Map) return entriesOf(object);
  if (object instanceof Set) return membersOf(object);
  if (ArrayBuffer.isView(object)) return bytesOf(object);
  return fieldsOf(object as Fields);
}

function itemsOf(array: unknown[]): Contents {
  const parts = [...array];
  return {
    parts,
    restore() {
      if (array.length !== parts.length) array.length = parts.length;
      for (let index = 0; index < parts.length; index += 1)
        if (!Object.is(array[index], parts[index])) array[index] = parts[index];
    },
  };
}

function entriesOf(map: Map<unknown, unknown>): Contents {
  const entries = [...map];
  return {
    parts: entries.flat(),
    restore() {
      map.clear();
      for (const [key, value] of entries) map.set(key, value);
    },
  };
}

function membersOf(set: Set<unknown>): Contents {
  const parts = [...set];
  return {
    parts,
    restore() {
      set.clear();
      for (const member of parts) set.add(member);
    },
  };
}

function bytesOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Contents {
  const bytes = new Uint8Array(buffer, byteOffset, byteLength);
  const copy = bytes.slice();
  return { parts: [], restore: () => bytes.set(copy) };
}

function fieldsOf(object: Fields): Contents {
  const keys = Object.keys(object);
  // A getter holds nothing itself.
  const fields = keys.filter((key) => Object.getOwnPropertyDescriptor(object, key)?.get === undefined);
  const parts = fields.map((key) => object[key]);
  return {
    parts,
    restore() {
      for (const key of Object.keys(object)) if (!keys.includes(key)) Reflect.deleteProperty(object, key);
      for (const [index, key] of fields.entries())
        if (!Object.is(object[key], parts[index])) object[key] = parts[index];
    },
  };
}
