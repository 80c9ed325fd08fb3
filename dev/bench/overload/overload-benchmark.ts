import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatInteger } from '../performance-budget.ts';
import { capacityOf, recoveryOf, runOpenLoad } from './open-load.ts';
import { slowControllers, slowMembers } from './slow-services.ts';
import type { SlowService } from './slow-services.ts';

const BURST = { saveMs: 400, seconds: 20, timesCapacity: 5 };
const SLOW_LEADER = { saveMs: 2_500, perSecond: 20 };

/** How long the normal load continues after the end of a burst, or after a disk has become slow. */
const OBSERVED_SECONDS = 40;

/** How soon a service served its normal load again. */
export interface OverloadSample {
  readonly service: string;
  readonly fault: 'burst' | 'slow leader';
  /** The normal load, in writes per second. Around a burst, it is half of the capacity. */
  readonly perSecond: number;
  /** Null if the service did not recover while it was observed. */
  readonly recoverySeconds: number | null;
}

/** Measures how real clusters recover from a burst on slow disks, and from one leader's very slow disk. */
export async function overloadSamples(log: (what: string) => void): Promise<readonly OverloadSample[]> {
  const folder = await mkdtemp(join(tmpdir(), 'lockstep-overload-'));
  const measure = (service: SlowService, fault: typeof burst): Promise<OverloadSample> => {
    log(service.name);
    // A few clients first warm up the code, and open the pooled connections one after another.
    return capacityOf(service.write, 8, 8)
      .then(() => fault(service))
      .finally(() => service.stop());
  };
  try {
    return [
      await measure(await slowMembers(folder), burst),
      await measure(await slowControllers(folder, 'all'), burst),
      await measure(await slowControllers(folder, 'leader'), slowLeader),
    ];
  } finally {
    await rm(folder, { recursive: true });
  }
}

async function burst(service: SlowService): Promise<OverloadSample> {
  service.delaySaves(BURST.saveMs);
  const capacity = await capacityOf(service.write, service.saturation, 8);
  if (capacity < 1) throw new Error(`${service.name}: nothing is served even before the burst`);
  const perSecond = Math.round(capacity / 2);
  const rates = [
    ...steady(BURST.timesCapacity * capacity, BURST.seconds),
    ...steady(perSecond, OBSERVED_SECONDS),
  ];
  const recoverySeconds = recoveryOf(await runOpenLoad(service.write, rates), BURST.seconds);
  return { service: service.name, fault: 'burst', perSecond, recoverySeconds };
}

async function slowLeader(service: SlowService): Promise<OverloadSample> {
  const { saveMs, perSecond } = SLOW_LEADER;
  service.delaySaves(saveMs);
  const recoverySeconds = recoveryOf(
    await runOpenLoad(service.write, steady(perSecond, OBSERVED_SECONDS)),
    0,
  );
  return { service: service.name, fault: 'slow leader', perSecond, recoverySeconds };
}

function steady(rate: number, seconds: number): readonly number[] {
  return new Array<number>(seconds).fill(rate);
}

/** Formats the overload samples as a text table. */
export function overloadTable(samples: readonly OverloadSample[]): string {
  const line = (service: string, ...cells: readonly string[]): string =>
    service.padEnd(27) + cells.map((cell) => cell.padStart(16)).join('');
  const rows = samples.map(({ service, fault, perSecond, recoverySeconds }) =>
    line(
      service,
      fault,
      formatInteger(perSecond),
      recoverySeconds === null ? 'never' : `${recoverySeconds.toFixed(1)} s`,
    ),
  );
  return [line('Service', 'fault', 'writes/s', 'served after'), ...rows].join('\n');
}
