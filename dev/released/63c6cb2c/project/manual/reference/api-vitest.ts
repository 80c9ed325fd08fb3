export {
  Counterexample, FAULT_KINDS, clockProfiles, diskProfiles, documentedProperties, explore, faultPlans, gate,
  networkProfiles, schedules, seeds, worldProfiles,
} from 'lockstep/vitest';
export type {
  DocumentedInput, DocumentedPropertiesOptions, DrawnGate, DrawnParts, ExploreOptions, Explored, FaultKind,
  FaultPlanOptions, Gate, GateSummary, ScheduleOptions, SystemGate, Vocabulary, WorldOptions,
} from 'lockstep/vitest';
