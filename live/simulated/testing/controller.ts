import type { FileHandle } from 'node:fs/promises';
import { hostname } from 'node:os';
import { controllerSettings } from '../../../scenarios/configuration/controller-settings.ts';
import { RunningController } from '../../controller/running-controller.ts';
import { StateFile } from '../../storage/state-file.ts';

const SECOND = 1_000_000;

const id = hostname();
const others = ['ctrl1', 'ctrl2', 'ctrl3'].filter((each) => each !== id);
const { controller, discovery } = controllerSettings({
  raft: {
    // These settings fit several elections and snapshots into one run. On the worst network, a lost packet
    // stalls a connection for more than a second, so a shorter timeout would depose every leader.
    electionTimeout: [2 * SECOND, 2 * SECOND],
    heartbeatTimeout: [2 * SECOND, 2 * SECOND],
    leaderLeaseTimeout: [2 * SECOND, 2 * SECOND],
    heartbeatInterval: [SECOND / 4, SECOND / 4],
    snapshotThreshold: [40, 40],
    trailingLogs: [10, 10],
  },
});

/**
 * Logs the reason and exits, as the `controller` command does. The simulated machine then restarts the
 * program.
 */
function failed(reason: unknown): never {
  console.error(reason);
  process.exit(2);
}

/** With `SYNCS=no`, the controller does not sync its disk. The tests must detect this planted bug. */
if (process.env['SYNCS'] === 'no') {
  const save = Reflect.get(StateFile.prototype, 'save') as (image: unknown) => Promise<void>;
  StateFile.prototype.save = function (image) {
    const file = Reflect.get(this, 'file') as FileHandle | null;
    if (file !== null) file.datasync = () => Promise.resolve();
    return Reflect.apply(save, this, [image]);
  };
}

const running = await RunningController.start(
  {
    settings: { ...controller, address: `tls:${id}:6262` },
    discovery: { ...discovery, bootstrapExpect: 3 },
    seeds: others.map((each) => `tls:${each}:6262`),
    identity: { cert: 'own.pem', key: 'own.key', ca: 'ca.pem' },
    dataDir: '/data',
    listener: { host: '0.0.0.0', port: 6262 },
    web: [{ host: '0.0.0.0', port: 1280, isComplete: true }],
  },
  (line) => {
    console.log(line);
  },
).catch(failed);

void running.halted.then(failed);
process.on('SIGTERM', () => {
  void running
    .handOver()
    .then(() => running.stop())
    .then(() => process.exit(0));
});
