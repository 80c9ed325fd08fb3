import { clusterSystem } from './cluster-system.ts';

/** Run it with `npm run sim -- --system extensions/live/simulated/testing/members.ts --seeds 1..20`. */
export default clusterSystem('member');
