export { compareBallots, NO_BALLOT, UNFOUNDED } from './founding-state.ts';
export type { FoundingState } from './founding-state.ts';
export type { FoundingDurable } from './founding-port.ts';
export { isFounder } from './founding-port.ts';
export type {
  Charter,
  Founder,
  FoundingMessage,
  FoundingContext,
  FoundingNote,
  FoundingOutbox,
  FoundingResponse,
  InitRequest,
} from './founding-port.ts';
export {
  contactSeen,
  foundingDue,
  isUndecided,
  onFoundingMessage,
  startFounding,
  onInit,
} from './founding.ts';
