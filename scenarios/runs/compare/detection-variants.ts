import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { SECOND } from '../../../sim/index.ts';

/** A variant of the controllers' failure detection, for a comparison. */
export interface DetectionVariant {
  readonly name: string;
  /** Returns the controller settings with this variant applied. */
  apply(controller: ControllerLayerSettings): ControllerLayerSettings;
}

/**
 * The heartbeat interval of the variant with a fixed timeout, in microseconds. OpenZiti's channels send a
 * heartbeat every 10 s.
 */
const OLD_INTERVAL = 10 * SECOND;

/**
 * The offline timeout of the variant with a fixed timeout, in microseconds (requirement S1.6: "up to 15 s").
 */
const OLD_TIMEOUT = 15 * SECOND;

/**
 * The failure detectors that are compared: the controllers' own, whose timeout adapts to the latency, and one
 * with a fixed 15 s timeout that also syncs its status records only every 15 s.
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
