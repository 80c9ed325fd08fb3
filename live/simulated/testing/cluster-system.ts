import { SECOND, defineSystem, linearizable, program, register } from 'lockstep';
import type { DefinedSystem } from 'lockstep';
import { CLIENT, HOSTS } from './deployment.ts';
import type { Deployment, Role } from './deployment.ts';
import { generatePlan } from './generate-plan.ts';
import { machineOptions } from './machine-options.ts';
import { clusterProperties } from './properties.ts';

/** The recovery phase lasts this long, and then until the audit is complete. */
const MIN_RECOVERY = 2 * SECOND;

function nodesOf(deployment: Deployment) {
  const { role } = deployment;
  const machine = (name: string) => program(`./machine/${role}.ts`, machineOptions(name, deployment));
  return {
    ...Object.fromEntries(HOSTS[role].map((name) => [name, machine(name)])),
    [CLIENT]: program('./client/main.ts', { env: { DEPLOYMENT: JSON.stringify(deployment) } }),
  };
}

/** Defines a cluster of three machines that run the unchanged product, with its operator and its clients. */
export function clusterSystem(role: Role): DefinedSystem {
  const flag = { kind: 'count', from: 0, to: 1, default: [0, 1] } as const;
  const system = defineSystem({
    settings: {
      grows: { ...flag, summary: 'Whether one member begins the cluster, and the others are added.' },
      compacts: { ...flag, summary: 'Whether members take a snapshot every ten entries.' },
      streams: {
        ...flag,
        ...(role === 'controller' && { default: 0 }),
        summary: 'Whether the machine is a StreamingMachine.',
      },
      joins: {
        ...flag,
        ...(role === 'controller' && { default: 1 }),
        summary: 'Whether the service uses the option join.',
      },
    },
    nodes: ({ grows, compacts, streams, joins }) =>
      nodesOf({
        role,
        grows: grows === 1,
        compacts: compacts === 1,
        streams: streams === 1,
        joins: joins === 1,
      }),
    properties: ({ grows }) => [clusterProperties(role, grows === 1), linearizable(register)],
    // The reads of a controller rely on a lease, which assumes that its clock runs.
    faults: { also: role === 'member' ? ['suspend'] : [] },
    generate: (random, input) => generatePlan(role, random, input),
    knownBugs: `./bugs/${role}`,
  });
  // The option `generate` cannot choose the length of a run, so it is taken from the plan here.
  const generate = system.generate.bind(system);
  system.generate = (...given) => {
    const input = generate(...given);
    const last = input.plan.faults.at(-1);
    if (last === undefined) return input;
    const chaos = last.at + (('for' in last.fault ? last.fault.for : null) ?? 1);
    return { ...input, span: { ...input.span, chaos, recovery: MIN_RECOVERY } };
  };
  return system;
}
