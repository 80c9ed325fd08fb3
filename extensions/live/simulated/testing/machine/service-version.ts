import { existsSync, writeFileSync } from 'node:fs';

/** Exists once the machine has the second version of the service. */
const UPGRADED = '/upgraded';

/** Whether this process runs the second version, whose writes the first one refuses. */
export const isUpgraded = existsSync(UPGRADED);

/** Installs the second version, and restarts the service. */
export function upgradeService(): void {
  writeFileSync(UPGRADED, '', { flush: true });
  setImmediate(() => process.exit(1));
}
