/**
 * Simulations as vitest tests, and fast-check arbitraries for their inputs. See docs/guides/ci.md.
 *
 * ```ts
 * import { gate } from 'lockstep/vitest';
 * import system from './system.js';
 *
 * gate('the last lamp is sold once', system, { runs: 200 });
 * ```
 */

// Tests.
export { gate } from './gate.ts';
export type { DrawnGate } from './gate.ts';
export type { Gate, GateSummary } from './run/gate-options.ts';
export type { DrawnParts } from './system/drawn-inputs.ts';
export type { SystemGate } from './system/system-gate.ts';
export { explore } from './system/explore.ts';
export type { ExploreOptions, Explored } from './system/explore.ts';
export { documentedProperties } from './documented-properties.ts';
export type { DocumentedPropertiesOptions } from './documented-properties.ts';
export type { DocumentedInput } from '../runner/built-in/default-system.ts';
export { Counterexample } from './counterexample.ts';
export type { Vocabulary } from '../reports/index.ts';

// Arbitraries.
export { faultPlans } from './plan/fault-plans.ts';
export type { FaultPlanOptions } from './plan/fault-plan-options.ts';
export { FAULT_KINDS } from '../sim/index.ts';
export type { FaultKind } from './plan/fault-plan-options.ts';
export { schedules } from './plan/schedules.ts';
export type { ScheduleOptions } from './plan/schedules.ts';
export { clockProfiles, diskProfiles, networkProfiles, seeds, worldProfiles } from './plan/world-profiles.ts';
export type { WorldOptions } from './plan/world-profiles.ts';
