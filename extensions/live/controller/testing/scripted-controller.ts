import { rm } from 'node:fs/promises';
import { hostname } from 'node:os';
import { controllerSettings } from '../../../../scenarios/input/configuration/controller-settings.ts';
import type { NodeStatus } from '../../metrics/controller-monitor.ts';
import { LocalClock } from '../../process/local-clock.ts';
import { requestLocalController } from '../../web/local-request.ts';
import { RunningController } from '../running-controller.ts';

/*
 * This program runs one of three controllers with the default timeouts, under the control of a simulation
 * script.
 */

const id = hostname();
const identity = { cert: 'own.pem', key: 'own.key', ca: 'ca.pem' };
const web = { host: '0.0.0.0', port: 1280 };
const printed: string[] = [];
let status: () => NodeStatus | null = () => null;
let offsetDays = 0;

// The clock is patched here because no fault can set the wall clock of a simulated machine.
const openClock = LocalClock.open.bind(LocalClock);
LocalClock.open = (path) => openClock(path, () => (Date.now() + offsetDays * 86_400_000) * 1000);

/** Starts the controller. */
export async function start(): Promise<void> {
  const { controller, discovery } = controllerSettings({});
  await RunningController.start(
    {
      settings: { ...controller, address: `tls:${id}:6262` },
      discovery: { ...discovery, bootstrapExpect: 3 },
      seeds: ['ctrl1', 'ctrl2', 'ctrl3'].filter((each) => each !== id).map((each) => `tls:${each}:6262`),
      identity,
      dataDir: '/data',
      listener: { host: '0.0.0.0', port: 6262 },
      web: [{ ...web, isComplete: true }],
    },
    (line) => printed.push(line),
    {
      watch: (watched) => (status = watched),
      watchReleases: () => undefined,
      onRefusal: () => undefined,
      onSave: () => undefined,
      onResponse: () => undefined,
      report: () => Promise.reject(new Error('the script calls metrics() instead')),
    },
  );
}

/** Offsets the wall clock that the controller's clock reads by this number of days, from now on. */
export function shiftTimeOfDay(days: number): void {
  offsetDays = days;
}

/** Deletes the file in which the controller persists its clock. */
export const loseClock = (): Promise<void> => rm('/data/clock');

/** Sends a GET request to this controller, and returns the response. */
export const get = (path: string): Promise<unknown> =>
  requestLocalController(identity, web, { method: 'GET', path });

/** Returns the status from which the controller's metrics are computed. */
export const metrics = (): unknown => status();

/** Returns the cluster events that the controller has logged since its start. */
export const events = (): unknown[] =>
  printed.filter((line) => line.startsWith('{')).map((line): unknown => JSON.parse(line));
