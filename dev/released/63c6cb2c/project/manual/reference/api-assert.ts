export {
  always, done, note, operation, owning, reachable, sometimes,
} from 'lockstep/assert';
export type {
  Ownership, StartedOperation,
} from 'lockstep/assert';
