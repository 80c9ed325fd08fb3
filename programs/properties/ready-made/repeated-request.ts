import type { Workload } from '../../../sim/index.ts';
import { RequestTemplate } from './request-template.ts';
import type { Ask } from './request-template.ts';
import { bursts } from './timing.ts';

/** One request, in bursts at all of the nodes. `option`: what it was given as, for messages. */
export function repeatedRequest(option: string, ask: Ask, at: readonly string[] | undefined): Workload {
  const template = new RequestTemplate(option, ask, []);
  return {
    key: JSON.stringify([template.text, at]),
    requests(random, run) {
      const nodes = template.targetNodes(run, at);
      return bursts(random, run)
        .flat()
        .map((time) => ({ at: time, node: random.pick(nodes), body: template.with({}) }));
    },
  };
}
