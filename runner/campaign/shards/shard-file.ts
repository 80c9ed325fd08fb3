import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { joinPath } from '../../../reports/paths.ts';
import { runDirectory, substituteOf } from '../../../reports/index.ts';
import type { CampaignSettings, CodePoint, Rerun, SlowSeed } from '../../../reports/index.ts';
import type { CampaignRequest, GateIdentity } from '../../backend/run-request.ts';
import type { OpenScenario } from '../../backend/simulation-backend.ts';
import { MAX_LINES_BYTES, readInputFile } from '../../files/input-file.ts';
import { writeFileWhole } from '../../files/output-file.ts';
import { CommandError, messageOf } from '../../host/command-error.ts';
import type { Host } from '../../host/host.ts';
import { optionsOf } from '../record/campaign-record.ts';
import { parseProgress, serializeProgress } from '../record/progress-file.ts';
import type { CampaignProgressFile } from '../record/campaign-progress.ts';
import type { Shard } from '../../backend/shard.ts';

/** The content of a shard file: one shard's results, with everything that merging needs. */
export interface ShardContent extends CampaignProgressFile {
  readonly shard: Shard;
  /** The gate that ran the shard. Absent if the command ran it. */
  readonly gate?: GateIdentity;
  /** The settings of the whole campaign. */
  readonly frame: CampaignSettings;
  /** The options that, together with a seed, repeat one of the runs. */
  readonly rerun: Rerun;
  readonly hashes: readonly string[];
  readonly slowest: readonly SlowSeed[];
  /** With `--coverage`, the first shard has the points that all shards have counted. */
  readonly points?: readonly CodePoint[];
}

/** Returns the fields that identify a shard and its campaign. */
export function identityOf(
  request: CampaignRequest & { readonly shard: Shard },
  scenario: OpenScenario,
  host: Host,
): Pick<ShardContent, 'shard' | 'code' | 'scenario' | 'options' | 'gate' | 'frame'> {
  const { shard, gate, ...whole } = request;
  const { from, to } = shard;
  const { name, properties, required } = scenario;
  return {
    shard,
    code: host.codeDigest,
    scenario: scenario.digest,
    options: optionsOf({ ...whole, from, to }),
    ...(gate === undefined ? {} : { gate }),
    frame: { scenario: name, ...substituteOf(scenario), from, to, properties, required },
  };
}

/** Writes a shard file into the output directory, and returns its path relative to the current directory. */
export function writeShard(content: ShardContent, out: string, { directory }: Host): string {
  const { shard, frame, options, gate } = content;
  const identity = JSON.stringify(gate === undefined ? options : [options, gate]);
  const digest = createHash('sha256').update(identity).digest('hex').slice(0, 8);
  const part = `${shard.number}-of-${shard.of}`;
  const path = joinPath(out, `${runDirectory(frame.scenario, 'shard')}-${digest}-${part}.json`);
  writeFileWhole(resolve(directory, path), serializeProgress('shard', content), 'masked');
  return path;
}

/** Expands paths into shard files. A directory stands for all shard files below it. */
export function partFilesOf(paths: readonly string[], { directory }: Host): readonly string[] {
  return paths.flatMap((path) => {
    if (statSync(resolve(directory, path), { throwIfNoEntry: false })?.isDirectory() !== true) return [path];
    const files = readdirSync(resolve(directory, path), { recursive: true, encoding: 'utf8' });
    const parts = files.filter((file) => /-\d+-of-\d+\.json$/.test(file)).sort();
    if (parts.length === 0)
      throw new CommandError('usage', `there is no shard file in ${path}: --shard writes them`);
    return parts.map((file) => joinPath(path, file));
  });
}

/**
 * Reads a shard file.
 *
 * @throws {CommandError} of kind `usage` if the file cannot be read or is not a shard file
 */
export function readShard(path: string, { directory }: Host): ShardContent {
  let text: string;
  try {
    text = readInputFile(resolve(directory, path), MAX_LINES_BYTES).toString('utf8');
  } catch (error) {
    throw new CommandError('usage', `cannot read ${path}: ${messageOf(error)}`, { cause: error });
  }
  const content = parseProgress(text, 'shard');
  if (content !== null) return content as ShardContent;
  throw new CommandError('usage', `${path} is not a shard file of this version, or is corrupt`);
}

/** The line that tells users where the file of a shard is. */
export function shardLine({ number, of }: Pick<Shard, 'number' | 'of'>, path: string): string {
  return `Shard ${number} of ${of}: ${path}`;
}
