import type { ControllerLayerSettings } from '../raft-cluster/system.ts';
import { SECOND } from '../../sim/index.ts';

/** A variant of the controllers' failure detection, for a comparison. */
export interface DetectionVariant {
  readonly name: string;
  /** Returns the controller settings with this variant applied. */
  apply(controller: ControllerLayerSettings): ControllerLayerSettings;
}

/** The heartbeat interval of the old variant. OpenZiti's channels send one every 10 s. */
const OLD_INTERVAL = 10 * SECOND;

/** The fixed timeout that the articles describe (requirement S1.6: "up to 15 s"). */
const OLD_TIMEOUT = 15 * SECOND;

/**
 * The compared variants: the articles' design, and the previous one, which has a fixed timeout regardless of
 * latency and syncs its records only that often.
 */
export const DETECTION_VARIANTS: readonly DetectionVariant[] = [
  { name: 'as built', apply: (controller) => controller },
  {
    name: 'fixed 15 s',
    apply: (controller) => ({
      ...controller,
      heartbeat: { interval: OLD_INTERVAL, baseTimeout: OLD_TIMEOUT, dynamicAdjustment: false },
      stateSyncInterval: OLD_TIMEOUT,
    }),
  },
];
