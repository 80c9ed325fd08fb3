import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { CampaignTally } from '../../../reports/index.ts';
import { runDirectory } from '../../../reports/index.ts';
import { CommandError, messageOf } from '../../host/command-error.ts';
import type { CampaignRequest } from '../../backend/run-request.ts';
import { differingInput } from '../../backend/external-inputs.ts';
import type { ExternalInputs } from '../../backend/external-inputs.ts';
import { writeFileWhole } from '../../files/output-file.ts';
import type { Host } from '../../host/host.ts';
import { isSystemPath } from '../../files/system-path.ts';
import type { OpenScenario } from '../../backend/simulation-backend.ts';
import type { CampaignProgressFile } from './progress-file.ts';
import { progressIn, progressText } from './progress-file.ts';

/** What is written down besides what the runs have shown. */
type AlsoKept = Pick<CampaignProgressFile, 'hashes' | 'inputs'>;

/** A campaign is written down this often, and not at all if it is over sooner. */
const WRITE_EVERY_MS = 2_000;

/**
 * How far a campaign has come, in a file of its own below the output directory: it is there while the campaign runs, stays if
 * that is stopped, and goes when it ends. Its name follows from the options, so that campaigns do not take each other's.
 */
export class CampaignRecord {
  private readonly known: Omit<CampaignProgressFile, 'elapsedMs' | 'state'>;
  private readonly directory: string;
  private readonly prefix: string;
  private readonly name: string;
  private readonly out: string;
  /** What the user has named to be run. */
  private readonly named: string;
  /** Path or name of the scenario. */
  private readonly scenario: string;
  /** What its code has read so far. */
  private readonly inputs: ExternalInputs;
  private writtenAt = 0;
  private closed = false;

  constructor(request: CampaignRequest, scenario: OpenScenario, host: Host) {
    const options = optionsOf(request);
    this.known = { code: host.codeDigest, scenario: scenario.digest, options };
    this.scenario = request.scenario;
    this.inputs = scenario.inputs();
    this.out = request.out;
    this.named = isSystemPath(request.scenario)
      ? `the code of ${request.scenario}`
      : 'the content of the scenario or the configuration';
    this.directory = resolve(host.directory, request.out);
    this.prefix = `${runDirectory(scenario.name, 'campaign')}-`;
    const digest = createHash('sha256').update(JSON.stringify(options)).digest('hex').slice(0, 8);
    this.name = `${this.prefix}${digest}.record`;
  }

  /** The file as a user can name it. */
  get shown(): string {
    return join(this.out, this.name);
  }

  /** Whether there is one. */
  get exists(): boolean {
    return existsSync(join(this.directory, this.name));
  }

  /** Where what was written down of this very campaign has been put, so that it begins anew; null if nothing was. */
  setAside(): string | null {
    if (!this.exists) return null;
    let ending = '.old';
    // What was put aside before is not lost either.
    for (let next = 2; existsSync(join(this.directory, this.name + ending)); next += 1)
      ending = `.old${next}`;
    renameSync(join(this.directory, this.name), join(this.directory, this.name + ending));
    return this.shown + ending;
  }

  /**
   * What was written down of this very campaign; null if nothing of the kind was.
   *
   * @throws {CommandError} of kind `usage` if what was written down is of other code, another scenario or other options
   */
  read(): CampaignProgressFile | null {
    const content = readRecord(join(this.directory, this.name), this.shown);
    if (content === null) {
      const other = this.latestOther();
      if (other === null) return null;
      const content = readRecord(join(this.directory, other), join(this.out, other));
      if (content !== null)
        throw this.refusal(join(this.out, other), differences(content.options, this.known.options));
      return null;
    }
    const { code, scenario } = this.known;
    const input = differingInput(content.inputs ?? {}, this.inputs);
    const changed =
      content.code !== code
        ? `the code of Lockstep has changed (it was ${content.code}, and is ${code})`
        : content.scenario !== scenario
          ? `${this.named} has changed`
          : input !== null
            ? `${input}, which ${this.scenario} reads, has changed`
            : null;
    if (changed !== null)
      throw new CommandError('usage', `--resume: ${changed} since ${this.shown} was written`, {
        notes: ['Earlier and new runs would not be comparable: omit --resume to start over.'],
      });
    this.writtenAt = content.elapsedMs;
    return content;
  }

  /** Writes down how far it has come, if that is due. Returns whether it was. */
  keep(tally: CampaignTally, elapsedMs: number, also: AlsoKept): boolean {
    const isDue = elapsedMs - this.writtenAt >= WRITE_EVERY_MS;
    if (isDue) this.write(tally, elapsedMs, also);
    return isDue;
  }

  /** Writes down how far it has come. */
  write(tally: CampaignTally, elapsedMs: number, also: AlsoKept): void {
    if (this.closed) return;
    const content: CampaignProgressFile = {
      ...this.known,
      elapsedMs,
      state: tally.state(),
      ...also,
    };
    writeFileWhole(join(this.directory, this.name), progressText('campaign', content));
    this.writtenAt = elapsedMs;
  }

  /** Writes down how far it has come; what comes now is not to be kept. */
  close(tally: CampaignTally, elapsedMs: number, also: AlsoKept): void {
    this.write(tally, elapsedMs, also);
    this.closed = true;
  }

  /** The campaign is over. */
  remove(): void {
    rmSync(join(this.directory, this.name), { force: true });
  }

  private latestOther(): string | null {
    if (!existsSync(this.directory)) return null;
    const records = readdirSync(this.directory)
      .filter((name) => name.startsWith(this.prefix) && name.endsWith('.record'))
      .map((name) => ({ name, at: statSync(join(this.directory, name)).mtimeMs }))
      .sort((a, b) => b.at - a.at);
    return records[0]?.name ?? null;
  }

  private refusal(shown: string, differ: readonly string[]): CommandError {
    return new CommandError('usage', `--resume: ${shown} belongs to another campaign: ${differ.join('; ')}`, {
      notes: ['Use the same options as before, or omit --resume to start over.'],
    });
  }
}

/** What decides which runs a campaign makes and how far it goes; how many are made at a time is not among it. */
export function optionsOf(request: CampaignRequest): Record<string, string> {
  const {
    from,
    to,
    shard,
    forMs,
    untilCovered,
    untilFailure,
    nodes,
    durationMicros,
    config,
    properties,
    mutant,
  } = request;
  return {
    '--scenario': request.scenario,
    '--seeds': `${from}..${to ?? ''}`,
    // The record of a part has the hashes of its runs, and that of a campaign over the same seeds has not.
    ...(shard === undefined ? {} : { '--shard': `${shard.number}/${shard.of}` }),
    '--for': forMs === null ? 'not given' : `${forMs} ms`,
    '--until-covered': untilCovered ? 'given' : 'not given',
    ...(untilFailure === true ? { '--until-failure': 'given' } : {}),
    '--nodes': optionText(nodes),
    '--duration': durationMicros === null ? 'not given' : `${durationMicros / 1000} ms`,
    '--config': optionText(config),
    '--properties': optionText(properties),
    '--mutant': optionText(mutant),
    ...(request.upgradeFrom === undefined ? {} : { '--upgrade-from': request.upgradeFrom }),
  };
}

function optionText(value: number | string | readonly string[] | null): string {
  return value === null ? 'not given' : String(value);
}

function differences(
  before: Readonly<Record<string, string>>,
  now: Readonly<Record<string, string>>,
): string[] {
  return Object.keys(now)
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
  const content = progressIn(text, 'campaign');
  if (content !== null) return content;
  throw new CommandError(
    'usage',
    `--resume: ${shown} is not a progress file of this version, or is corrupt: remove it, or omit --resume`,
  );
}
