import { actionsIn, firstWorld } from './actions.ts';
import { Violation } from './greetings.ts';
import { keyOf } from './model.ts';
import type { Rules } from './model.ts';
import { settle } from './settle.ts';

/** The outcome of a search. */
export interface Search {
  readonly states: number;
  /** For each kind of violation, a shortest sequence of actions that leads to it. */
  readonly violations: Readonly<Record<string, string>>;
}

/**
 * Searches all sequences of any number of stops and starts, and at most `budget` other actions, breadth first. It ends
 * early at a depth of `maxActions`.
 */
export function search(rules: Rules, budget: number, maxActions = Infinity): Search {
  const violations: Record<string, string> = {};
  const known = new Set<string>();
  const queue = settle(firstWorld(), rules).map((world) => ({ world, path: 'found abc' }));
  for (let depth = 0; depth < maxActions && queue.length > 0; depth += 1)
    for (const { world, path } of queue.splice(0))
      for (const [text, next] of actionsIn(world, budget)) {
        try {
          for (const settled of settle(next, rules))
            if (known.size < known.add(keyOf(settled, settled.spent < budget)).size)
              queue.push({ world: settled, path: `${path}; ${text}` });
        } catch (error) {
          if (!(error instanceof Violation)) throw error;
          for (const kind of error.kinds) violations[kind] ??= `${path}; ${text}`;
        }
      }
  return { states: known.size, violations };
}
