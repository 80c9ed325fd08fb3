import { reportUnsimulated } from '../../node/unsupported/unsupported.ts';
import { isSharedNow } from './builtin-changes.ts';
import { wrap } from './wrap.ts';

let areLocksGuarded = false;

/** Keeps programs from freezing or sealing a built-in object, which could never be undone, and reports that instead. */
export function guardLocks(): void {
  if (areLocksGuarded) return;
  areLocksGuarded = true;
  for (const name of ['freeze', 'seal', 'preventExtensions'])
    wrap(Object, name, (real) => (target) => (skipsLock(target) ? target : real(target)));
  wrap(Reflect, 'preventExtensions', (real) => (target) => skipsLock(target) || real(target));
}

function skipsLock(target: unknown): boolean {
  if (!isSharedNow(target) || Object.isFrozen(target)) return false;
  reportUnsimulated(
    'Object.freeze on a built-in object',
    'All programs share that object, so it stays writable.',
  );
  return true;
}
