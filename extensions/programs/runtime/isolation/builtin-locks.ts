import { reportUnsimulated } from '../../node/unsupported/unsupported.ts';
import { ProgramLocal } from '../program-local.ts';
import { isSharedNow } from './builtin-changes.ts';
import { wrap } from './wrap.ts';

let areLocksGuarded = false;

/** The built-in objects that a program has tried to lock. A deep freeze ends its cycles by asking for that. */
const skipped = new ProgramLocal(() => new Set<unknown>());
const { isFrozen } = Object;

/** Keeps programs from freezing or sealing a built-in object, which could never be undone, and reports that instead. */
export function guardLocks(): void {
  if (areLocksGuarded) return;
  areLocksGuarded = true;
  for (const name of ['freeze', 'seal', 'preventExtensions'])
    wrap(Object, name, (real) => (target) => (skipsLock(target) ? target : real(target)));
  wrap(Reflect, 'preventExtensions', (real) => (target) => skipsLock(target) || real(target));
  for (const name of ['isFrozen', 'isSealed'])
    wrap(Object, name, (real) => (target) => seemsLocked(target) || real(target));
  for (const owner of [Object, Reflect])
    wrap(owner, 'isExtensible', (real) => (target) => !seemsLocked(target) && real(target));
}

function seemsLocked(target: unknown): boolean {
  return isSharedNow(target) && skipped.get().has(target);
}

function skipsLock(target: unknown): boolean {
  if (!isSharedNow(target) || isFrozen(target)) return false;
  skipped.get().add(target);
  reportUnsimulated(
    'Object.freeze on a built-in object',
    'All programs share that object, so it stays writable.',
  );
  return true;
}
