/**
 * The loads that must finish before the next run starts. A system whose nodes depend on its settings creates new
 * programs when a run is built, which is synchronous, whereas loading them is not.
 */
const pending: (() => Promise<void>)[] = [];

/** Defers a load until the next run starts. */
export function loadBeforeNextRun(load: () => Promise<void>): void {
  pending.push(load);
}

/** Whether any load is deferred. */
export function hasPendingLoads(): boolean {
  return pending.length > 0;
}

/** Performs the deferred loads in order. If one fails, the others are dropped with its run. */
export async function finishPendingLoads(): Promise<void> {
  for (const load of pending.splice(0)) await load();
}
