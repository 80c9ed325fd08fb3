import { expect, it } from 'vitest';
import system from '../../examples/primary-backup.ts';
import { SECOND, objectiveProperties } from '../../sim/index.ts';
import type { Host } from '../host/host.ts';
import { NO_PROGRESS } from '../host/progress.ts';
import { openSystem } from '../system/system-backend.ts';
import { asLoaded } from '../testing/loaded-system.ts';
import { CAMPAIGN } from '../testing/scripted-campaign.ts';
import { waitsAfterRun } from './after-run.ts';
import { explainWaits } from './explain-waits.ts';

const yieldNow = (): Promise<void> => Promise.resolve();
const host = { clock: () => 0, yieldNow, progress: NO_PROGRESS } as Host;
const interrupt = { pressed: () => false } as never;
const CRASH = { at: SECOND, fault: { kind: 'crash', node: 'backup1', for: 8 * SECOND } };

function preparedWith(...faults: object[]) {
  const scenario = {
    name: 'own',
    summary: '',
    duration: [10 * SECOND, 10 * SECOND],
    recovery: 2 * SECOND,
    generate: ['requests'],
    faults,
  };
  return openSystem({ loaded: asLoaded(system), scenario }, CAMPAIGN, host).prepare(1, true);
}

/** Explains the crash of a backup, if each run takes 100 ms. */
async function explained(forMs: number, pressedAt = Infinity) {
  const prepared = preparedWith(CRASH);
  let now = 1000;
  const shares = new Set<number>();
  const experiments = prepared.experiments ?? expect.unreachable();
  const make: typeof experiments.make = (...args) => experiments.make(...args).finally(() => (now += 100));
  const explanation = await explainWaits(
    { ...prepared, experiments: { ...experiments, make } },
    {
      forMs,
      host: { clock: () => now },
      interrupt: { pressed: () => now >= 1000 + pressedAt },
      yieldNow: ({ share = NaN }) => Promise.resolve(void shares.add(share)),
    },
  );
  return { ...explanation, shares: [...shares] };
}

it('names the fault that has made clients wait', async () => {
  const { waits, open, ending, runs, realMs } = await explained(Infinity);
  expect(waits.map(({ parts }) => parts)).toEqual([
    [{ ...CRASH, position: 0, words: 'crash backup1, back after 8 s' }],
  ]);
  expect({ open, ending, realMs }).toEqual({ open: [], ending: 'complete', realMs: 100 * runs });
});

it('starts no run that cannot end in time, and stops on Ctrl-C', async () => {
  expect(await explained(250)).toMatchObject({ ending: 'time', runs: 2, waits: [], shares: [0, 0.4, 0.8] });
  expect(await explained(250, 100)).toMatchObject({ ending: 'interrupted', runs: 1 });
});

const MISSED = { property: objectiveProperties()[0]?.id };

it.each<[{ faults?: object[]; [option: string]: unknown }, string[]]>([
  [{ events: 50_000 }, ['explain']],
  [{ events: 50_001 }, []],
  [{ faults: [] }, []],
  [{ detail: 'operators' }, []],
  [{ gate: {} }, []],
  [{ violation: { property: 'other' } }, []],
  [{ isRoutine: true }, []],
  [{ isRoutine: true, violation: MISSED }, ['explain']],
  [{ isRoutine: true, detail: 'all-waits' }, ['explain']],
  [{ explainMs: 1 }, ['explanation']],
])('adds to the report of a run with %j the fields %j', async (options, fields) => {
  const {
    faults = [CRASH],
    detail = 'unexpected-waits',
    violation = null,
    events = 1,
    isRoutine,
    gate,
    explainMs,
  } = options;
  const run = {
    prepared: preparedWith(...faults),
    report: { isRoutine, files: {}, result: { violation, events } },
  };
  expect(
    Object.keys(
      await waitsAfterRun(
        run as never,
        { ...CAMPAIGN, detail, explainMs } as never,
        { ...host, gate } as Host,
        interrupt,
      ),
    ),
  ).toEqual(fields);
});

it('leaves a wait open if the time ends before its cause is known', async () => {
  const whole = await explained(Infinity);
  const runs = whole.runs - 1;
  const { open, ...rest } = await explained(100 * runs);
  expect(rest).toMatchObject({ ending: 'time', runs, waits: [] });
  expect(whole.waits).toMatchObject(open);
});
