import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { joinPath } from '../../../reports/paths.ts';
import type { CampaignTally } from '../../../reports/index.ts';
import { runDirectory } from '../../../reports/index.ts';
import { CommandError, messageOf } from '../../host/command-error.ts';
import type { CampaignRequest } from '../../backend/run-request.ts';
import { changedInput } from '../../backend/external-inputs.ts';
import { moveIfPresent } from '../../files/earlier-output.ts';
import { writeFileWhole } from '../../files/output-file.ts';
import type { Host } from '../../host/host.ts';
import { isSystemPath } from '../../files/system-path.ts';
import type { OpenScenario } from '../../backend/simulation-backend.ts';
import { differenceFrom } from '../sample-run.ts';
import type { WorkerPool } from '../workers/worker-pool.ts';
import type { CampaignProgressFile } from './campaign-progress.ts';
import { parseProgress, serializeProgress } from './progress-file.ts';
import { formatKeyValue } from '../../backend/key-value.ts';

/** The fields of a record besides the tally's state. */
type ExtraFields = Pick<CampaignProgressFile, 'hashes' | 'inputs' | 'pointCounts' | 'sample'>;

/** The interval at which the record is saved. A campaign that passes sooner has no record. */
const WRITE_EVERY_MS = 2_000;

/**
 * The progress file of a campaign, in the output directory. It exists while the campaign runs, stays after an
 * interruption, and is removed at the end. Its name is derived from the options, so that different campaigns
 * do not share a file.
 */
export class CampaignRecord {
  private readonly known: Omit<CampaignProgressFile, 'elapsedMs' | 'state'>;
  private readonly directory: string;
  private readonly prefix: string;
  private readonly name: string;
  private readonly out: string;
  /** A description of the campaign's scenario or system, for error messages. */
  private readonly named: string;
  /** Path or name of the scenario. */
  private readonly scenario: string;
  private readonly opened: Pick<OpenScenario, 'currentInputs'>;
  private writtenAt = 0;
  private closed = false;

  constructor(request: CampaignRequest, scenario: OpenScenario, host: Host) {
    const options = optionsOf(request);
    this.known = { code: host.codeDigest, scenario: scenario.digest, options };
    this.scenario = request.scenario;
    this.opened = scenario;
    this.out = request.out;
    this.named = isSystemPath(request.scenario)
      ? `the code of ${request.scenario}`
      : 'the content of the scenario or the configuration';
    this.directory = resolve(host.directory, request.out);
    this.prefix = `${runDirectory(scenario.name, 'campaign')}-`;
    const digest = createHash('sha256').update(JSON.stringify(options)).digest('hex').slice(0, 8);
    this.name = `${this.prefix}${digest}.record`;
  }

  /** The file's path as messages show it. */
  get shown(): string {
    return joinPath(this.out, this.name);
  }

  /** Whether the record's file exists. */
  get exists(): boolean {
    return existsSync(joinPath(this.directory, this.name));
  }

  /**
   * Renames an existing record so that the campaign starts over. Returns the new path, or null if there was
   * no record.
   */
  setAside(): string | null {
    if (!this.exists) return null;
    this.writtenAt = 0;
    let ending = '.old';
    // Do not overwrite a record that was set aside earlier.
    for (let next = 2; existsSync(joinPath(this.directory, this.name + ending)); next += 1)
      ending = `.old${next}`;
    const path = joinPath(this.directory, this.name);
    return moveIfPresent(path, path + ending) ? this.shown + ending : null;
  }

  /**
   * Reads this campaign's saved progress, or returns null if there is none.
   *
   * @throws {CommandError} of kind `usage` if the record belongs to other code, another scenario or other
   *   options
   */
  read(): CampaignProgressFile | null {
    const content = readRecord(joinPath(this.directory, this.name), this.shown);
    if (content === null) {
      this.rejectOtherCampaigns();
      return null;
    }
    const input = changedInput(content.inputs ?? {}, this.opened);
    const changed =
      this.codeChange(content) ??
      (content.scenario !== this.known.scenario
        ? `${this.named} has changed`
        : input !== null
          ? `${input}, which ${this.scenario} reads, has changed`
          : null);
    if (changed !== null) throw this.changeError(changed);
    this.writtenAt = content.elapsedMs;
    return content;
  }

  /**
   * Like {@link read}, but also repeats the record's sample in `pool`.
   *
   * @throws {CommandError} of kind `usage` if that gives another result
   */
  async readAndRepeat(pool: Pick<WorkerPool, 'runs'>): Promise<CampaignProgressFile | null> {
    const content = this.read();
    const difference = content?.sample ? await differenceFrom(content.sample, 'then', pool) : null;
    if (difference !== null) throw this.changeError(`the runs have changed (${difference})`);
    return content;
  }

  /** Saves the progress if the save interval has passed. Returns whether it did. */
  saveIfDue(tally: CampaignTally, elapsedMs: number, extra: ExtraFields): boolean {
    const isDue = elapsedMs - this.writtenAt >= WRITE_EVERY_MS;
    if (isDue) this.write(tally, elapsedMs, extra);
    return isDue;
  }

  /** Saves the progress. */
  write(tally: CampaignTally, elapsedMs: number, extra: ExtraFields): void {
    if (this.closed) return;
    const content: CampaignProgressFile = {
      ...this.known,
      elapsedMs,
      state: tally.state(),
      ...extra,
    };
    writeFileWhole(joinPath(this.directory, this.name), serializeProgress('campaign', content), 'masked');
    this.writtenAt = elapsedMs;
  }

  /** Saves the progress for the last time. Later saves are ignored. */
  close(tally: CampaignTally, elapsedMs: number, extra: ExtraFields): void {
    this.write(tally, elapsedMs, extra);
    this.closed = true;
  }

  /** Deletes the record, because the campaign is complete. */
  remove(): void {
    rmSync(joinPath(this.directory, this.name), { force: true });
  }

  /**
   * Throws for the latest record of this scenario with other options, because the user probably meant to resume
   * that campaign. The records of sibling shards are ignored, so that shards can share an output directory.
   */
  private rejectOtherCampaigns(): void {
    if (!existsSync(this.directory)) return;
    const records = readdirSync(this.directory)
      .filter((name) => name.startsWith(this.prefix) && name.endsWith('.record'))
      // A sibling shard removes its record when it ends, which can be at any moment.
      .map((name) => ({
        name,
        at: statSync(joinPath(this.directory, name), { throwIfNoEntry: false })?.mtimeMs ?? 0,
      }))
      .sort((a, b) => b.at - a.at);
    for (const { name } of records) {
      const shown = joinPath(this.out, name);
      const other = readRecord(joinPath(this.directory, name), shown);
      if (other === null || areSiblingShards(other.options, this.known.options)) continue;
      const change = this.codeChange(other);
      if (change !== null) throw this.changeError(change, shown);
      throw this.mismatchError(shown, differences(other.options, this.known.options));
    }
  }

  private codeChange({ code }: CampaignProgressFile): string | null {
    const now = this.known.code;
    return code === now ? null : `the code of Lockstep has changed (it was ${code}, and is ${now})`;
  }

  private changeError(change: string, shown = this.shown): CommandError {
    return new CommandError('usage', `--resume: ${change} since ${shown} was written`, {
      notes: ['Earlier and new runs would not be comparable: omit --resume to start over.'],
    });
  }

  private mismatchError(shown: string, differ: readonly string[]): CommandError {
    return new CommandError('usage', `--resume: ${shown} belongs to another campaign: ${differ.join('; ')}`, {
      notes: ['Use the same options as before, or omit --resume to start over.'],
    });
  }
}

/**
 * Returns the options that determine a campaign's runs and its end, by flag. The number of jobs is not among
 * them.
 */
export function optionsOf(request: CampaignRequest): Record<string, string> {
  const {
    from,
    to,
    shard,
    forMs,
    untilReached,
    untilFailure,
    nodes,
    durationMicros,
    config,
    properties,
    mutant,
  } = request;
  return {
    '--scenario': request.keepsScenario === true ? `${request.scenario}, named` : request.scenario,
    '--seeds': `${from}..${to ?? ''}`,
    // A shard's record has the hashes of its runs, which the record of a plain campaign over the same seeds
    // lacks.
    ...(shard === undefined ? {} : { '--shard': `${shard.number}/${shard.of}` }),
    '--for': forMs === null ? 'not given' : `${forMs} ms`,
    '--until-reached': untilReached ? 'given' : 'not given',
    ...(untilFailure === true ? { '--until-failure': 'given' } : {}),
    '--nodes': optionText(nodes),
    '--duration': durationMicros === null ? 'not given' : `${durationMicros / 1000} ms`,
    '--config': optionText(config),
    '--properties': optionText(properties),
    '--mutant': optionText(mutant),
    ...(request.keys && { '--set': request.keys.map(formatKeyValue).join(' ') }),
    ...(request.upgradeFrom === undefined ? {} : { '--upgrade-from': request.upgradeFrom }),
    ...(request.coverage === true && { '--coverage': 'given' }),
  };
}

function optionText(value: number | string | readonly string[] | null): string {
  return value === null ? 'not given' : String(value);
}

/** Whether two sets of options name different shards of the same number of shards, such as 1/16 and 2/16. */
function areSiblingShards(a: Readonly<Record<string, string>>, b: Readonly<Record<string, string>>): boolean {
  const [numberA, totalA] = a['--shard']?.split('/') ?? [];
  const [numberB, totalB] = b['--shard']?.split('/') ?? [];
  return totalA === totalB && numberA !== numberB;
}

function differences(
  before: Readonly<Record<string, string>>,
  now: Readonly<Record<string, string>>,
): string[] {
  return Object.keys({ ...now, ...before })
    .filter((name) => before[name] !== now[name])
    .map((name) => `${name} was ${before[name] ?? 'not given'}, and is ${now[name] ?? 'not given'}`);
}

/**
 * Reads a record; null if there is none.
 *
 * @throws {CommandError} of kind `usage` if it cannot be read, or is damaged
 */
function readRecord(path: string, shown: string): CampaignProgressFile | null {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
    throw new CommandError('usage', `--resume: cannot read ${shown}: ${messageOf(error)}`, { cause: error });
  }
  const content = parseProgress(text, 'campaign');
  if (content !== null) return content;
  throw new CommandError(
    'usage',
    `--resume: ${shown} is not a progress file of this version, or is corrupt: remove it, or omit --resume`,
  );
}
