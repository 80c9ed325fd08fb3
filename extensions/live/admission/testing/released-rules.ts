import { admit } from '../admit.ts';
import type { Greeting } from '../greeting.ts';
import type { Rules } from './model.ts';

/** The rules of release 0.4.0, in which a recovery asks nobody. The search must find their faults. */
export const releasedRules: Rules = (own, peer, facts) =>
  admit(own.standing.proposed === undefined ? own : established(own), peer, facts);

function established({ standing: { proposed, ...standing }, ...greeting }: Greeting): Greeting {
  return { ...greeting, generation: proposed ?? null, standing };
}
