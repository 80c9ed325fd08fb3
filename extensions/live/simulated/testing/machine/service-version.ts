import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** Exists once the machine has the second version of the service. It holds the JSON of {@link isDeclared}. */
const UPGRADED = '/upgraded';

/** Whether this process runs the second version, whose writes the first one refuses. */
export const isUpgraded = existsSync(UPGRADED);

/** Whether it runs that version with a higher `machineVersion`, as the manual says. */
export const isDeclared = isUpgraded && readFileSync(UPGRADED, 'utf8') !== 'false';

/** Installs the second version, and restarts the service. */
export function upgradeService(declares = true): void {
  writeFileSync(UPGRADED, String(declares), { flush: true });
  setImmediate(() => process.exit(1));
}
