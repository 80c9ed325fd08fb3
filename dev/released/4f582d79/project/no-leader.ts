import { always } from 'lockstep';
import { controllerCluster, controllersOf, listControllers } from 'lockstep/controllers';

const noLeader = always('no controller lists a leader', (world) =>
  controllersOf(world).every(({ state }) => !listControllers(state).some(({ isLeader }) => isLeader)),
);

export default controllerCluster({ properties: [noLeader] });
