import type { SlowSeed } from '../../../reports/index.ts';
import { changedInput } from '../../backend/external-inputs.ts';
import { CommandError } from '../../host/command-error.ts';
import type { RunningCampaign } from '../run-source.ts';
import { differenceFrom, SAME_ENVIRONMENT } from '../sample-run.ts';
import { deserializeError } from '../../threads/serialized-error.ts';
import type { QueueServer } from './queue-server.ts';
import type { RangeResult } from './range-result.ts';
import type { SharedSeeds } from './shared-seeds.ts';
import type { SharedShrinking } from './shared-shrinking.ts';
import { pause } from './until-pressed.ts';
import type { UntilPressed } from './until-pressed.ts';
import { QueueProgress } from './queue-progress.ts';

/** The interval at which the queue is polled for results. */
const POLL_MS = 500;

/**
 * A campaign announces itself again after this many polls without a result. The server may have lost its data, or an
 * equal campaign may have withdrawn the announcement that they share. And only a write reveals a full or read-only
 * server.
 */
const POLLS_PER_ANNOUNCEMENT = 4;

/** This machine repeats a worker's run whenever the number of runs has grown by this factor. */
const SAMPLE_FACTOR = 4;

/** How many of the slowest seeds are kept. */
const SLOWEST = 10;

/** The state of a running campaign, such as its tally, into which the results of queue workers are merged. */
interface CampaignParts extends Pick<RunningCampaign, 'inputs' | 'elapsed' | 'saveIfDue' | 'here'> {
  readonly scenario: Pick<RunningCampaign['scenario'], 'name' | 'currentInputs'>;
  readonly tally: Pick<RunningCampaign['tally'], 'runs' | 'append' | 'progress'>;
  readonly progress: Pick<RunningCampaign['progress'], 'update'>;
  readonly interrupt: Pick<RunningCampaign['interrupt'], 'pressed'>;
}

/** The queue connections and settings that collecting results needs. */
interface QueueParts {
  readonly server: QueueServer;
  readonly shared: SharedSeeds;
  readonly shrinking: Pick<SharedShrinking, 'offer'>;
  readonly untilInterrupt: UntilPressed;
  readonly log: (line: string) => void;
  /** The number of runs in the whole campaign. */
  readonly total: number;
}

/**
 * Merges the workers' results in seed order, until all have arrived or Ctrl-C is pressed. Returns the slowest
 * seeds.
 *
 * @throws {CommandError} the error of a run that ended without a verdict, that read other inputs, or that
 *   differs here; or if no worker joins after one has refused
 */
export async function collectResults(
  { scenario, tally, inputs, progress, interrupt, elapsed, saveIfDue, here }: CampaignParts,
  { server, shared, shrinking, untilInterrupt, log, total }: QueueParts,
): Promise<readonly SlowSeed[]> {
  const withRetries = <T>(action: () => Promise<T>): Promise<T | null> =>
    untilInterrupt(() => server.withRetries(action));
  let slowest: readonly SlowSeed[] = [];
  const display = new QueueProgress({ tally, progress, elapsed }, shared, log);
  let emptyPolls = 0;
  let nextSample = 2;
  // A retry looks for a result first, because workers can still finish their jobs on a full server.
  const poll = async (): ReturnType<SharedSeeds['take']> => {
    const result = await shared.take();
    if (result === null && emptyPolls % POLLS_PER_ANNOUNCEMENT === 0) await shared.announce();
    return result;
  };
  try {
    while (tally.runs < total && !interrupt.pressed()) {
      const result = await withRetries(poll);
      if (result !== null) {
        server.noteProgress();
        expectSameInputs(result, scenario);
        inputs.add(result.inputs);
        const runs = tally.runs + result.hashes.length;
        if (runs >= nextSample) {
          nextSample = runs * SAMPLE_FACTOR;
          await expectSameSample(result, here);
        }
        tally.append(result.state, result.hashes, (failure) => ({ ...failure, files: {} }));
        slowest = [...slowest, ...result.slowest].sort((a, b) => b.realMs - a.realMs).slice(0, SLOWEST);
        if (result.fault !== null) throw deserializeError(result.fault);
        await withRetries(() => shrinking.offer(result.state.failures.kept));
        if (saveIfDue()) await withRetries(() => shared.removeCounted());
        continue;
      }
      emptyPolls += 1;
      display.expectWorker();
      display.refresh();
      await untilInterrupt(() => pause(POLL_MS));
    }
  } finally {
    display.end();
  }
  return slowest;
}

/**
 * Rejects the runs of another system. An input that is first read during a run is neither in the campaign's id, nor
 * compared when a worker joins.
 */
function expectSameInputs({ inputs }: RangeResult, scenario: CampaignParts['scenario']): void {
  const name = changedInput(inputs, scenario);
  if (name === null) return;
  throw new CommandError(
    'scenario',
    `${name}, which ${scenario.name} reads, differs between this machine and a worker's runs`,
    {
      notes: ['Use the same value on all machines, and start the campaign again.'],
    },
  );
}

async function expectSameSample({ sample }: RangeResult, here: CampaignParts['here']): Promise<void> {
  const difference = sample === undefined ? null : await differenceFrom(sample, 'on a worker', here);
  if (difference !== null) throw new CommandError('scenario', difference, { notes: [SAME_ENVIRONMENT] });
}
