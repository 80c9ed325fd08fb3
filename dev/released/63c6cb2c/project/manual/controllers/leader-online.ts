import { always } from 'lockstep';
import { controllerCluster, controllersOf, listControllers } from 'lockstep/controllers';

/** A dashboard might rely on this. It does not hold: a new member follows its leader before their first heartbeat. */
const leaderOnline = always('no controller lists its leader as offline', (world) => {
  for (const { name, state } of controllersOf(world)) {
    const leader = listControllers(state).find(({ isLeader }) => isLeader);
    if (leader?.online === false) return { nodes: [name], seen: `${name} lists its leader as offline` };
  }
  return true;
});

/** The default scenario with that property. */
export default controllerCluster({ properties: [leaderOnline] });
