import type { ProcessTypes, WorldView } from '../../../sim/index.ts';
import { kindOf } from './ready-made/operations.ts';

/** The option `mayWait` of each run that checks `answersInTheEnd`. */
const declared = new WeakMap<WorldView<ProcessTypes>, readonly string[]>();

/** Records the requests of a run that are meant to wait, so that no observer warns of them. */
export function declareWaits(view: WorldView<ProcessTypes>, names: readonly string[]): void {
  declared.set(view, names);
}

/** Whether a request is meant to wait for other requests. */
export function isMeantToWait(view: WorldView<ProcessTypes>, request: unknown): boolean {
  const kind = kindOf(request);
  return declared.get(view)?.some((name) => kind === name || kind === `${name}()`) === true;
}
