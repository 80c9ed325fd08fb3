import type { Workload } from '../../../../sim/index.ts';
import { RequestTemplate } from './request-template.ts';
import type { Ask } from './request-template.ts';
import { bursts } from './timing.ts';

/**
 * Returns a workload that sends one request in bursts to random target nodes. `option` names the option in
 * error messages.
 */
export function repeatedRequest(option: string, request: Ask, at: readonly string[] | undefined): Workload {
  const template = new RequestTemplate(option, request, []);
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
