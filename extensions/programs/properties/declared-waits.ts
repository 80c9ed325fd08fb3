import type { ProcessTypes, WorldView } from '../../../sim/index.ts';
import { kindOf } from './ready-made/operations.ts';

/** What each run's `answersInTheEnd` declares: the requests that are meant to wait, and whether it has `recoversWithin`. */
export const declaredWaits = new WeakMap<
  WorldView<ProcessTypes>,
  { readonly mayWait: readonly string[]; readonly hasDeadline: boolean }
>();

/** Whether a request is meant to wait for other requests. */
export function isMeantToWait(view: WorldView<ProcessTypes>, request: unknown): boolean {
  const kind = kindOf(request);
  return declaredWaits.get(view)?.mayWait.some((name) => kind === name || kind === `${name}()`) === true;
}
