import { CommandError } from '../host/command-error.ts';

/** One of several parts of a campaign. */
export interface Shard {
  /** From 1 on. */
  readonly number: number;
  readonly of: number;
  /** The first and the last seed of the whole campaign. */
  readonly from: number;
  readonly to: number;
}

/** More than any CI server starts for one job. */
const MAX_SHARDS = 1_000;

/**
 * Reads a part and the number of parts, such as 3/16. `name`: of the option or variable.
 *
 * @throws {CommandError} of kind `usage`
 */
export function partValue(name: string, text: string): Pick<Shard, 'number' | 'of'> {
  const match = /^\s*(\d{1,4})\s*\/\s*(\d{1,4})\s*$/.exec(text);
  const [number, of] = [Number(match?.[1]), Number(match?.[2])];
  if (number >= 1 && number <= of && of <= MAX_SHARDS) return { number, of };
  throw new CommandError(
    'usage',
    `${name} takes a shard and the number of shards, such as 3/16, from 1/1 to ${MAX_SHARDS}/${MAX_SHARDS}, not '${text}'`,
  );
}

/** The value of `--shard`, for a campaign with these seeds. */
export function shardValue(text: string, from: number, to: number): Shard {
  const { number, of } = partValue('--shard', text);
  const seeds = to - from + 1;
  if (seeds < of)
    throw new CommandError('usage', `--shard ${text} asks for more shards than there are seeds: ${seeds}`);
  return { number, of, from, to };
}

/** The seeds of a part: the parts follow each other, and differ by one seed at most. */
export function seedsOf({ number, of, from, to }: Shard): { readonly from: number; readonly to: number } {
  const begin = (part: number): number => from + Math.floor(((to - from + 1) * part) / of);
  return { from: begin(number - 1), to: begin(number) - 1 };
}
