import { HOUR, MILLISECOND, MINUTE, SECOND } from '../index.ts';
import type { Micros } from '../index.ts';
import type { Range } from './yaml/quantity.ts';

const latency: Range = [1 * MILLISECOND, 10 * MILLISECOND];
const diskLatency: Range = [0, 10 * MILLISECOND];

/** The default settings that the scenarios of all systems share. */
export const SCENARIO_DEFAULTS = {
  latency,
  diskLatency,
  duration: 5 * MINUTE,
  recovery: 60 * SECOND,
} as const;

/** The maximum duration of a run, and of its recovery phase. It is far above any practical length. */
export const MAX_RUN: Micros = 1000 * HOUR;
