import { farFewerItems, fewerItems, inTurn, mapNodes } from '../../../sim/index.ts';
import type { ListOf, Violation } from '../../../sim/index.ts';
import type { Scenario, ScenarioAction, ScenarioRequest } from '../../input/file/scenario.ts';
import { clientName } from '../../nodes/raft-cluster/system.ts';
import { withRegionNodes } from '../../input/regions/regions.ts';
import { tryScenarios } from './candidate.ts';
import type { Candidate, RunPass } from './candidate.ts';
import { withSetting } from '../../input/settings/paths.ts';
import { exactRange } from '../../input/configuration/defaults.ts';

/**
 * A pass that removes clients. It tries keeping none, one, and so on, and then removing each in turn. The
 * rest are renumbered.
 */
export const fewerClients: RunPass = tryScenarios(function* ({ candidate: { scenario } }) {
  const count = clientsOf(scenario);
  const all = Array.from({ length: count }, (_, index) => index);
  for (let left = 0; left < count - 1; left++) yield withClients(scenario, all.slice(0, left));
  for (const gone of all.toReversed())
    yield withClients(
      scenario,
      all.filter((client) => client !== gone),
    );
});

const requestsOf: ListOf<Candidate, ScenarioRequest> = {
  read: ({ scenario }) => scenario.requests ?? [],
  write: ({ scenario, seed }, requests) => ({ scenario: { ...scenario, requests }, seed }),
};
const fewerRequests = fewerItems<Candidate, Violation, ScenarioRequest>(requestsOf);

/** A pass that removes large chunks of requests in few attempts. */
export const farLessWork: RunPass = farFewerItems<Candidate, Violation, ScenarioRequest>(requestsOf);

/** A pass that removes clients and requests. */
export const lessWork: RunPass = inTurn(fewerClients, fewerRequests, fewerClients);

/** A pass that removes the whole workload, and if possible the balancer with it. */
export const noWork: RunPass = tryScenarios(function* ({ candidate: { scenario } }) {
  const { visits, lists } = scenario.workload ?? {};
  if (clientsOf(scenario) === 0 && (visits ?? lists) === undefined) return;
  if (scenario.balancer !== undefined) yield withoutTraffic(scenario);
  yield withoutWorkload(scenario);
});

/** Returns the scenario without its workload and its balancer's health checks, which cause most events of a run. */
export function withoutTraffic(scenario: Scenario): Scenario {
  return withoutBalancer(withoutWorkload(scenario));
}

/** Returns the scenario without its balancer, so that clients contact the members directly. */
export function withoutBalancer({ balancer: _balancer, ...rest }: Scenario): Scenario {
  return withSetting(rest, ['workload', 'through'], undefined);
}

/** Returns the scenario without clients, HTTP visits and list requests. */
function withoutWorkload(scenario: Scenario): Scenario {
  return ['visits', 'lists'].reduce(
    (each, key) => withSetting(each, ['workload', key], undefined),
    withClients(scenario, []),
  );
}

function clientsOf({ workload }: Scenario): number {
  return workload?.clients?.[0] ?? 0;
}

function withClients(scenario: Scenario, kept: readonly number[]): Scenario {
  const renamed = new Map(kept.map((client, at) => [clientName(client), clientName(at)]));
  const nameOf = (name: string): string | null =>
    name.startsWith('client') ? (renamed.get(name) ?? null) : name;
  const requests = (scenario.requests ?? []).flatMap((request) => {
    const client = nameOf(request.client);
    return client === null ? [] : [{ ...request, client }];
  });
  const faults = (scenario.faults ?? []).flatMap((action): ScenarioAction | [] => {
    if ('fault' in action) {
      const fault = mapNodes(action.fault, { node: nameOf });
      return fault === null ? [] : { ...action, fault };
    }
    if (action.by === undefined) return action;
    return { ...action, by: nameOf(action.by) ?? 'operator' };
  });
  return withSetting(
    { ...withRegionNodes(scenario, nameOf), faults, requests },
    ['workload', 'clients'],
    exactRange(kept.length),
  );
}
