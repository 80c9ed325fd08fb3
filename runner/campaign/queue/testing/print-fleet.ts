import { simulatedFleet } from './simulated-fleet.ts';

/**
 * The fleet to simulate, as JSON in the first argument. The benchmark starts this script, because it may not
 * import the runner.
 */
const fleet = JSON.parse(process.argv[2] ?? '') as Parameters<typeof simulatedFleet>[0];
process.stdout.write(JSON.stringify(await simulatedFleet(fleet)));
