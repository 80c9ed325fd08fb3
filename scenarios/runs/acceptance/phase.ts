import type { BoundedSteps } from '../../../sim/checks/acceptance/bounded-steps.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import type { AcceptanceControls, Routine } from '../../../sim/world/spec/acceptance.ts';
import type { ClusterContext, View } from '../../properties/cluster.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterSurvey } from './cluster-survey.ts';
import type { StepBounds } from './step-bounds.ts';

/** What the steps of one run's acceptance phase share. */
export interface Phase {
  readonly context: ClusterContext;
  readonly settings: ControllerLayerSettings;
  readonly bounds: StepBounds;
  readonly view: View;
  readonly controls: AcceptanceControls<ClusterTypes>;
  readonly steps: BoundedSteps<ClusterTypes>;
  readonly cluster: ClusterSurvey;
  /** The voters that the step `minorityDown` keeps down. */
  readonly minority: NodeIndex[];
  /** The routine, once it has begun. As a field, it begins again in a world that `explain` has rewound to an earlier time. */
  routine?: Routine;
}

/** Powers a node off, until a step starts it again. */
export function powerOff({ controls, view }: Phase, node: NodeIndex): void {
  controls.fault({ kind: 'crash', node: view.name(node) });
}
