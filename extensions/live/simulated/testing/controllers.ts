import { clusterSystem } from './cluster-system.ts';

/** Run it with `npm run sim -- --system extensions/live/simulated/testing/controllers.ts --seeds 1..20`. */
export default clusterSystem('controller');
