export {
  asController, controllerCluster, controllersOf, listControllers, listMembers,
} from 'lockstep/controllers';
export type {
  ClusterProperty, ClusterTypes, ControllerCluster, ControllerClusterOptions, ControllerNote, ControllerState,
  ListedController, ListedMember, OperatorAction, PlannedRun, RunningController,
} from 'lockstep/controllers';
