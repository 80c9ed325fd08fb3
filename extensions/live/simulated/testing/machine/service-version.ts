import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { RESTART_CODE } from '../deployment.ts';

/** Exists once the machine has the second version of the service. It holds the arguments of {@link upgradeService}. */
const UPGRADED = '/upgraded';

/** Whether this process runs the second version, whose writes the first one refuses. */
export const isUpgraded = existsSync(UPGRADED);

const settings = isUpgraded ? readFileSync(UPGRADED, 'utf8') : 'false,false';

/** Whether it runs that version with a higher `machineVersion`, as the manual says. */
export const isDeclared = !settings.startsWith('false');

/** Whether its ordinary writes are commands of that version. */
export const writesNewCommands = !settings.endsWith('false');

/** Installs the second version, and restarts the service. */
export function upgradeService(declares = true, writesNew = declares): void {
  writeFileSync(UPGRADED, [declares, writesNew].join(), { flush: true });
  setImmediate(() => process.exit(RESTART_CODE));
}

/** Exists while the machine is to stay down. */
const OUTAGE = '/outage';

/** How long it stays down, in milliseconds. The others elect a leader and try its entries in that time. */
const OUTAGE_MS = 8_000;

/** Ends the process at once, and lets its next start wait. */
export function goDown(): void {
  writeFileSync(OUTAGE, '', { flush: true });
  process.exit(RESTART_CODE);
}

/** Resolves when the service may start. */
export async function outageEnded(): Promise<void> {
  if (!existsSync(OUTAGE)) return;
  rmSync(OUTAGE);
  await sleep(OUTAGE_MS);
}
