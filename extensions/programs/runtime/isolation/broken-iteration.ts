import { unsupportedError } from '../../node/unsupported/unsupported.ts';
import { currentProgramOrNull } from '../current.ts';

const { defineProperties } = Object;

/** The objects that the simulator needs to end a run and to undo a program's changes, with their original properties. */
const ORIGINALS = [[], new Map(), new Set()]
  .flatMap((each) => [each, each[Symbol.iterator]()])
  .map((object) => Object.getPrototypeOf(object) as object)
  .concat(Object)
  .map((object) => ({ object, properties: Object.getOwnPropertyDescriptors(object) }));

function canIterate(): boolean {
  try {
    const [isIterated = false] = [true];
    return isIterated;
  } catch {
    return false;
  }
}

/**
 * Ends the run if the current program has broken the iteration of arrays. Node's own code does without it, but the
 * simulator shares it with the program.
 */
export function refuseBrokenIteration(): void {
  if (canIterate()) return;
  ORIGINALS.forEach(({ object, properties }) => defineProperties(object, properties));
  const hint = 'Leave the iterators of the built-in classes as they are.';
  currentProgramOrNull()?.termination.failRun(
    unsupportedError('arrays without their iterator', hint, refuseBrokenIteration),
  );
}
