import { operatorSystem } from './operators/operator-system.ts';

/** Run it with `npm run sim -- --system extensions/live/simulated/testing/operated-members.ts --seeds 1..20`. */
export default operatorSystem('member');
