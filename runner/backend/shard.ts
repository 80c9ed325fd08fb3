import { CommandError } from '../host/command-error.ts';

/** One shard of a campaign that is split across machines. */
export interface Shard {
  /** The shard's number, counted from 1. */
  readonly number: number;
  readonly of: number;
  /** The first and the last seed of the whole campaign. */
  readonly from: number;
  readonly to: number;
}

/** The maximum number of shards, which is more than any CI server starts for one job. */
const MAX_SHARDS = 1_000;

/**
 * Parses a shard and the number of shards, such as `3/16`. `name` is the option or variable, for the error
 * message.
 *
 * @throws {CommandError} of kind `usage`
 */
export function parseShardNumber(name: string, text: string): Pick<Shard, 'number' | 'of'> {
  const match = /^\s*(\d{1,4})\s*\/\s*(\d{1,4})\s*$/.exec(text);
  const [number, of] = [Number(match?.[1]), Number(match?.[2])];
  if (number >= 1 && number <= of && of <= MAX_SHARDS) return { number, of };
  throw new CommandError(
    'usage',
    `${name} takes a shard and the number of shards, such as 3/16, from 1/1 to ${MAX_SHARDS}/${MAX_SHARDS}, not '${text}'`,
  );
}

/** Parses the value of `--shard` for a campaign over these seeds. */
export function shardValue(text: string, from: number, to: number): Shard {
  const { number, of } = parseShardNumber('--shard', text);
  const seeds = to - from + 1;
  if (seeds < of)
    throw new CommandError('usage', `--shard ${text} asks for more shards than there are seeds: ${seeds}`);
  return { number, of, from, to };
}

/** Returns the seed range of a shard. Shards are consecutive, and their sizes differ by at most one. */
export function seedsOf({ number, of, from, to }: Shard): { readonly from: number; readonly to: number } {
  const begin = (part: number): number => from + Math.floor(((to - from + 1) * part) / of);
  return { from: begin(number - 1), to: begin(number) - 1 };
}
