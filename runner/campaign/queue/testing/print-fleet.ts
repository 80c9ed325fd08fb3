import { simulatedFleet } from './simulated-fleet.ts';

/** For the benchmark, which imports nothing of the command: simulates the fleet that its argument describes, in JSON. */
const fleet = JSON.parse(process.argv[2] ?? '') as Parameters<typeof simulatedFleet>[0];
process.stdout.write(JSON.stringify(await simulatedFleet(fleet)));
