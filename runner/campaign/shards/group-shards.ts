import { CommandError } from '../../host/command-error.ts';
import { differingInput } from '../../backend/external-inputs.ts';
import type { ShardContent } from './shard-file.ts';

/** A shard file's path as given, and its content. */
export interface ShardFile {
  readonly file: string;
  readonly content: ShardContent;
}

/** All shards of one campaign. */
export interface GatheredCampaign {
  /**
   * The name of the gate that ran the campaign, which is unique among the campaigns, or null if the command
   * ran it.
   */
  readonly gate: string | null;
  /** The shards in seed order. */
  readonly parts: readonly [ShardContent, ...ShardContent[]];
}

/**
 * Groups shard files into campaigns: one for each gate, and one for the command.
 *
 * @throws {CommandError} of kind `usage` if a shard is missing, is duplicated, or belongs to another campaign
 */
export function groupShards(parts: readonly ShardFile[]): readonly GatheredCampaign[] {
  const byGate = new Map<string, [ShardFile, ...ShardFile[]]>();
  for (const part of parts) {
    const { gate } = part.content;
    const key = gate === undefined ? '' : `${gate.name}\n${gate.id}`;
    const others = byGate.get(key);
    if (others === undefined) byGate.set(key, [part]);
    else others.push(part);
  }
  if (byGate.size === 0) throw new CommandError('usage', 'merge takes the files that --shard has written');
  const times = new Map<string, number>();
  // A shell gives the files of gates in the order of their names, and that order is kept.
  return [...byGate.values()].map((found) => {
    const { gate } = found[0].content;
    if (gate === undefined) return { gate: null, parts: checkAndSort(found, '') };
    const before = times.get(gate.name) ?? 0;
    times.set(gate.name, before + 1);
    const name = before === 0 ? gate.name : `${gate.name} (${before + 1})`;
    return { gate: name, parts: checkAndSort(found, `${name}: `) };
  });
}

function checkAndSort(
  parts: readonly [ShardFile, ...ShardFile[]],
  prefix: string,
): GatheredCampaign['parts'] {
  const [first] = parts;
  const { of } = first.content.shard;
  const sampled = parts.find(({ content }) => content.sample !== undefined) ?? first;
  const found = new Map<number, ShardFile>();
  /** The first shard that has read each input. A shard knows only the inputs that its own runs have read. */
  const firstReaders = new Map<string, ShardFile>();
  for (const part of parts) {
    const inputs = Object.keys(part.content.inputs ?? {});
    for (const name of inputs) if (!firstReaders.has(name)) firstReaders.set(name, part);
    for (const earlier of new Set([
      first,
      sampled,
      ...inputs.flatMap((name) => firstReaders.get(name) ?? []),
    ])) {
      const difference = differenceOf(earlier.content, part.content);
      if (difference !== null)
        throw new CommandError(
          'usage',
          `${part.file} and ${earlier.file} belong to different campaigns: ${difference}`,
        );
    }
    const { number } = part.content.shard;
    const other = found.get(number);
    if (other !== undefined)
      throw new CommandError(
        'usage',
        `shard ${number} of ${of} is given twice: ${other.file} and ${part.file}`,
      );
    found.set(number, part);
  }
  const numbers = Array.from({ length: of }, (_, i) => i + 1);
  const missing = numbers.filter((number) => !found.has(number));
  if (missing.length > 0) {
    const named = missing.slice(0, 10).join(', ') + (missing.length > 10 ? ', …' : '');
    throw new CommandError('usage', `${prefix}${missing.length} of ${of} shards are missing: ${named}`);
  }
  const sorted = [...parts].sort((a, b) => a.content.shard.number - b.content.shard.number);
  return sorted.map(({ content }) => content) as [ShardContent, ...ShardContent[]];
}

/** Explains why two shards belong to different campaigns, or returns null if they match. */
function differenceOf(one: ShardContent, other: ShardContent): string | null {
  if (one.shard.of !== other.shard.of)
    return `one campaign has ${other.shard.of} shards, the other ${one.shard.of}`;
  if (one.code !== other.code) return 'they were written by different builds of Lockstep';
  const option = Object.keys({ ...one.options, ...other.options }).find(
    (name) => one.options[name] !== other.options[name],
  );
  if (option !== undefined)
    return `${option} was ${other.options[option] ?? 'not given'} for one, and ${one.options[option] ?? 'not given'} for the other`;
  if (one.scenario !== other.scenario) return 'the scenario or the system has changed between them';
  if (one.pointCounts?.runs.length !== other.pointCounts?.runs.length)
    return 'they have measured different code';
  const input = differingInput(one.inputs ?? {}, other.inputs ?? {});
  if (input !== null) return `${input}, which the system reads, differed between them`;
  if (one.sample === undefined || other.sample === undefined || one.sample.result === other.sample.result)
    return null;
  return `seed ${one.sample.seed} ${other.sample.result} for one, but ${one.sample.result} for the other`;
}
