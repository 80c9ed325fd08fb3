import type { DefinedSystem } from '../../sim/index.ts';
import type { DefinitionScope } from '../../sim/checks/property/obligations.ts';
import { ALL, generates } from './system-scenario.ts';
import type { SystemScenario } from './system-scenario.ts';

type Doubts = NonNullable<DefinitionScope['doubts']>;

/**
 * Returns how much of a system's definition a scenario file leaves in force. A shrunk scenario has dropped all that its
 * failure does not need, so the definition imposes nothing on it.
 */
export function scenarioScope(scenario: SystemScenario, system: DefinedSystem): DefinitionScope | undefined {
  if (scenario.shrunkWith !== undefined || scenario.steps !== undefined) return undefined;
  const doubts = [...replacedNetwork(scenario, system), ...olderFaults(scenario, system)];
  const isListed = scenario.requests !== undefined || scenario.operations !== undefined;
  return {
    generatesFaults: scenario.generate?.includes(ALL) === true,
    requests: generates(scenario, 'requests') ? 'generated' : isListed ? 'listed' : 'omitted',
    ...(doubts.length > 0 && { doubts }),
  };
}

/** Stored files rely on it that their `network` replaces the system's. */
function replacedNetwork({ network }: SystemScenario, system: DefinedSystem): Doubts {
  if (network === undefined) return [];
  const { clientLatency, loss = 0, duplicate = 0, order = 'any' } = system.network ?? {};
  const differs = {
    clientLatency: clientLatency !== undefined,
    loss: loss > 0,
    duplicate: duplicate > 0,
    order: order !== 'any',
  };
  const lost = Object.entries(differs).flatMap(([field, isStated]) =>
    isStated && !(field in network) ? [field] : [],
  );
  if (lost.length === 0) return [];
  const reason = `replaces the system's, and so drops its ${lost.join(' and ')}`;
  return [{ id: "the scenario's network", reason, remedy: 'To keep a field, repeat it in the scenario.' }];
}

/** Stored files rely on it that `generate: [faults]` never gains a kind of fault. */
function olderFaults({ generate = [] }: SystemScenario, system: DefinedSystem): Doubts {
  if (system.service === undefined || generate.includes(ALL) || !generate.includes('faults')) return [];
  const reason = 'leaves out the default faults of services, such as reset, terminate and longOutage';
  return [{ id: 'generate: [faults]', reason, remedy: 'To get them, write generate: [all].' }];
}
