import { textIn } from './protocol.ts';
import type { Value } from './protocol.ts';

/** The position of some keys in a command, and whether the command reads or changes them. */
interface KeySpec {
  readonly reads: boolean;
  readonly changes: boolean;
  /** Returns the keys among a command's arguments. */
  keysOf(args: readonly string[]): readonly string[];
}

/** A command's metadata, from the server's reply to `COMMAND`. */
interface CommandInfo {
  /** Whether the command is read-only and does not block. */
  readonly isReadOnly: boolean;
  readonly keySpecs: readonly KeySpec[];
}

/** The keys that a command reads, and those that it changes. */
export interface TouchedKeys {
  readonly reads: readonly string[];
  readonly changes: readonly string[];
}

/** The table of a server's commands, built from its reply to `COMMAND`. */
export class CommandTable {
  private readonly infoByName = new Map<string, CommandInfo>();

  constructor(response: Value) {
    for (const entry of listIn(response)) this.add(entry);
  }

  /** Whether a command is read-only and does not block. */
  isReadOnly(args: readonly string[]): boolean {
    return this.find(args)?.isReadOnly === true;
  }

  keysIn(args: readonly string[]): TouchedKeys {
    const places = this.find(args)?.keySpecs ?? [];
    const keys = (does: 'reads' | 'changes'): readonly string[] => [
      ...new Set(places.flatMap((each) => (each[does] ? each.keysOf(args) : []))),
    ];
    return { reads: keys('reads'), changes: keys('changes') };
  }

  private find([name = '', part = '']: readonly string[]): CommandInfo | undefined {
    const whole = name.toLowerCase();
    return this.infoByName.get(`${whole}|${part.toLowerCase()}`) ?? this.infoByName.get(whole);
  }

  private add(entry: Value): void {
    const [name, , flags, first, last, step, , , specs, parts] = listIn(entry);
    const has = (flag: string): boolean => listIn(flags).includes(flag);
    const inFlags = { reads: !has('write'), changes: has('write') };
    // A negative position counts from the end of the command, and not from the first key.
    const lastKey = Number(last) < 0 ? Number(last) : Number(last) - Number(first);
    this.infoByName.set(textIn(name), {
      isReadOnly: has('readonly') && !has('blocking'),
      // Redis 6 has no key specifications, only the first key, last key and step.
      keySpecs: Array.isArray(specs)
        ? listIn(specs).map(parseKeySpec)
        : [
            {
              ...inFlags,
              keysOf: rangeOf(() => Number(first), lastKey, Number(step), 0),
            },
          ],
    });
    for (const part of listIn(parts)) this.add(part);
  }
}

function listIn(value: Value | undefined): readonly Value[] {
  return Array.isArray(value) ? (value as readonly Value[]) : [];
}

/** Converts a flat list of alternating names and values to a map. */
function fieldsIn(value: Value | undefined): ReadonlyMap<string, Value> {
  const list = listIn(value);
  const fields = new Map<string, Value>();
  for (let at = 0; at + 1 < list.length; at += 2) fields.set(textIn(list[at]), list[at + 1] ?? null);
  return fields;
}

/** Parses a key specification: where the search for keys begins, and how it continues. */
function parseKeySpec(described: Value): KeySpec {
  const fields = fieldsIn(described);
  const flags = listIn(fields.get('flags'));
  const part = (name: string): ReadonlyMap<string, Value> => fieldsIn(fieldsIn(fields.get(name)).get('spec'));
  const number = (from: ReadonlyMap<string, Value>, name: string): number => Number(from.get(name) ?? 0);
  const [begin, find] = [part('begin_search'), part('find_keys')];
  const keyword = begin.get('keyword');
  const first = (args: readonly string[]): number =>
    keyword === undefined
      ? number(begin, 'index')
      : args.findIndex((word) => word.toUpperCase() === keyword) + 1 || args.length;
  const step = number(find, 'keystep');
  return {
    reads: flags.includes('RO') || flags.includes('access'),
    changes: !flags.includes('RO'),
    keysOf: find.has('keynumidx')
      ? (args) => {
          const from = first(args);
          const count = Number(args[from + number(find, 'keynumidx')]);
          const keys = from + number(find, 'firstkey');
          return args.slice(keys, keys + count * step).filter((_key, at) => at % step === 0);
        }
      : rangeOf(first, number(find, 'lastkey'), step, number(find, 'limit')),
  };
}

/**
 * Returns a function that selects a range of keys. `last` counts from the first key, or from the end if it is
 * negative. A `limit` above 1 selects that fraction of the remaining arguments.
 */
function rangeOf(
  first: (args: readonly string[]) => number,
  last: number,
  step: number,
  limit: number,
): KeySpec['keysOf'] {
  return (args) => {
    const from = first(args);
    if (from < 1 || from >= args.length || step < 1) return [];
    const rest = args.length - from;
    const count = last >= 0 ? last + 1 : limit > 1 ? Math.floor(rest / limit) : rest + last + 1;
    return args.slice(from, from + count).filter((_key, at) => at % step === 0);
  };
}
