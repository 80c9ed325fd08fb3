import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { runDirectory, substituteOf } from '../../../reports/index.ts';
import type { CampaignSettings, Rerun, SlowSeed } from '../../../reports/index.ts';
import type { CampaignRequest, GateIdentity } from '../../backend/run-request.ts';
import type { OpenScenario } from '../../backend/simulation-backend.ts';
import { MAX_LINES_BYTES, readInputFile } from '../../files/input-file.ts';
import { writeFileWhole } from '../../files/output-file.ts';
import { CommandError, messageOf } from '../../host/command-error.ts';
import type { Host } from '../../host/host.ts';
import { optionsOf } from '../record/campaign-record.ts';
import { progressIn, progressText } from '../record/progress-file.ts';
import type { CampaignProgressFile } from '../record/progress-file.ts';
import type { Shard } from '../../backend/seed-share.ts';

/** One part of a campaign, with all that is needed to add the parts up. */
export interface ShardContent extends CampaignProgressFile {
  readonly shard: Shard;
  /** The gate that made the runs; absent: the command did. */
  readonly gate?: GateIdentity;
  /** The whole campaign. */
  readonly frame: CampaignSettings;
  /** What, beside the seed, makes one of the runs again. */
  readonly rerun: Rerun;
  readonly hashes: readonly string[];
  readonly slowest: readonly SlowSeed[];
}

/** What a part is recognised by. */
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

/** Writes a part below the output directory. Returns its path from the current directory. */
export function writeShard(content: ShardContent, out: string, { directory }: Host): string {
  const { shard, frame, options, gate } = content;
  const identity = JSON.stringify(gate === undefined ? options : [options, gate]);
  const digest = createHash('sha256').update(identity).digest('hex').slice(0, 8);
  const part = `${shard.number}-of-${shard.of}`;
  const path = join(out, `${runDirectory(frame.scenario, 'shard')}-${digest}-${part}.json`);
  writeFileWhole(resolve(directory, path), progressText('shard', content));
  return path;
}

/** The files of parts among these paths: a directory stands for those that it holds, also in directories of its own. */
export function partFilesOf(paths: readonly string[], { directory }: Host): readonly string[] {
  return paths.flatMap((path) => {
    if (statSync(resolve(directory, path), { throwIfNoEntry: false })?.isDirectory() !== true) return [path];
    const files = readdirSync(resolve(directory, path), { recursive: true, encoding: 'utf8' });
    const parts = files.filter((file) => /-\d+-of-\d+\.json$/.test(file)).sort();
    if (parts.length === 0)
      throw new CommandError('usage', `there is no shard file in ${path}: --shard writes them`);
    return parts.map((file) => join(path, file));
  });
}

/** @throws {CommandError} of kind `usage` if the file is no part of a campaign */
export function readShard(path: string, { directory }: Host): ShardContent {
  let text: string;
  try {
    text = readInputFile(resolve(directory, path), MAX_LINES_BYTES).toString('utf8');
  } catch (error) {
    throw new CommandError('usage', `cannot read ${path}: ${messageOf(error)}`, { cause: error });
  }
  const content = progressIn(text, 'shard');
  if (content !== null) return content as ShardContent;
  throw new CommandError('usage', `${path} is not a shard file of this version, or is corrupt`);
}

/** The line that tells users where the file of a shard is. */
export function shardLine({ number, of }: Pick<Shard, 'number' | 'of'>, path: string): string {
  return `Shard ${number} of ${of}: ${path}`;
}
