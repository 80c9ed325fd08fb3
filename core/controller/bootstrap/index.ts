export { compareBallots, NO_BALLOT, EMPTY_BOOTSTRAP_DURABLE } from './bootstrap-state.ts';
export type { BootstrapState } from './bootstrap-state.ts';
export type { BootstrapDurable } from './bootstrap-port.ts';
export { isInitialMember } from './bootstrap-port.ts';
export type {
  InitialConfiguration,
  InitialMember,
  BootstrapMessage,
  BootstrapContext,
  BootstrapNote,
  BootstrapOutbox,
  BootstrapResponse,
  InitRequest,
} from './bootstrap-port.ts';
export {
  onContactSeen,
  onBootstrapTimer,
  isUndecided,
  onBootstrapMessage,
  startBootstrap,
  onInit,
} from './bootstrap.ts';
