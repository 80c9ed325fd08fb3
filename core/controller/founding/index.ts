export { compareBallots, NO_BALLOT, EMPTY_BOOTSTRAP_DURABLE } from './founding-state.ts';
export type { BootstrapState } from './founding-state.ts';
export type { BootstrapDurable } from './founding-port.ts';
export { isInitialMember } from './founding-port.ts';
export type {
  InitialConfiguration,
  InitialMember,
  BootstrapMessage,
  BootstrapContext,
  BootstrapNote,
  BootstrapOutbox,
  BootstrapResponse,
  InitRequest,
} from './founding-port.ts';
export {
  onContactSeen,
  onBootstrapTimer,
  isUndecided,
  onBootstrapMessage,
  startBootstrap,
  onInit,
} from './founding.ts';
