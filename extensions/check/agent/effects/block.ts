import type { Agent } from '../agent.ts';

/** Tells the hub that an effect of an experiment has been blocked. Returns an error for the caller to raise. */
export function block({ hub }: Pick<Agent, 'hub'>, effect: string): Error {
  void hub.call('blocked', effect);
  return new Error(`Lockstep blocks ${effect} during experiments`);
}
