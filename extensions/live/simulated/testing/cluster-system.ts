import { SECOND, defineSystem, linearizable, program, register } from 'lockstep';
import type { DefinedSystem, ProcessTypes, PropertyFamily } from 'lockstep';
import { CLIENT, HOSTS } from './deployment.ts';
import type { Deployment, Role } from './deployment.ts';
import { FOREIGN, SPARE, foundersOf, machineOf } from './documented/site.ts';
import type { Site } from './documented/site.ts';
import { DOCUMENTED_HEADLINES, specifications } from './documented/specifications.ts';
import { watchedPlan } from './documented/watched-plan.ts';
import { THEMES, generatePlan } from './generate-plan.ts';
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

function watchedNodes(site: Site) {
  const machine = (name: string) => program('./documented/watched-controller.ts', machineOf(name, site));
  return Object.fromEntries([...foundersOf(site), SPARE, FOREIGN].map((name) => [name, machine(name)]));
}

/** Returns the controllers of a run with these settings that the four specifications judge, or null for another run. */
function siteOf({
  watched,
  founders,
  firewalled,
  compacts,
}: Readonly<Record<string, unknown>> = {}): Site | null {
  return watched === 1
    ? { founders: Number(founders), isFirewalled: firewalled === 1, compacts: compacts === 1 }
    : null;
}

/** Returns a family that checks nothing, and gives a reason. Every run of a system must have the same properties. */
function exempt(
  { name, properties }: PropertyFamily<ProcessTypes>,
  reason: string,
): PropertyFamily<ProcessTypes> {
  return {
    name,
    properties,
    monitor(_view, report) {
      for (const { id } of properties) report.exempt?.(id, reason);
      return {};
    },
  };
}

/** Defines a cluster of three machines that run the unchanged product, with its operator and its clients. */
export function clusterSystem(role: Role): DefinedSystem {
  const flag = { kind: 'count', from: 0, to: 1, default: [0, 1] } as const;
  const system = defineSystem({
    defaultProperties: false,
    settings: {
      grows: { ...flag, summary: 'Whether one member begins the cluster, and the others are added.' },
      compacts: { ...flag, summary: 'Whether members take a snapshot every ten entries.' },
      watched: {
        ...flag,
        ...(role === 'member' && { to: 0, default: 0 }),
        summary:
          'Whether the four documented properties judge the run, which then has the faults of the model.',
      },
      founders: {
        kind: 'count',
        from: 3,
        to: 5,
        default: 3,
        summary: 'The number of watched controllers that bootstrap the cluster.',
      },
      firewalled: {
        ...flag,
        ...(role === 'member' && { to: 0, default: 0 }),
        summary: 'Whether the watched controller that joins accepts no connections.',
      },
      streams: {
        ...flag,
        ...(role === 'controller' && { default: 0 }),
        summary: 'Whether the machine is a StreamingMachine.',
      },
      yields: {
        ...flag,
        ...(role === 'controller' && { default: 0 }),
        summary: 'Whether the snapshot of a StreamingMachine is an async generator over its state.',
      },
      joins: {
        ...flag,
        ...(role === 'controller' && { default: 1 }),
        summary: 'Whether the service uses the option join.',
      },
      theme: {
        kind: 'choice',
        of: ['any', ...Object.keys(THEMES)],
        default: 'any',
        summary: 'The main event of each run that it fits.',
      },
    },
    nodes(settings) {
      const { grows, compacts, streams, yields, joins } = settings;
      const site = siteOf(settings);
      if (site !== null) return watchedNodes(site);
      return nodesOf({
        role,
        grows: grows === 1,
        compacts: compacts === 1,
        streams: streams === 1,
        yields: yields === 1,
        joins: joins === 1,
      });
    },
    properties(settings) {
      const site = siteOf(settings);
      const cluster = clusterProperties(role, settings.grows === 1);
      if (role === 'member') return [cluster, linearizable(register)];
      const documented = specifications(settings.firewalled === 1);
      return site === null
        ? [cluster, linearizable(register), exempt(documented, 'watched=0')]
        : [exempt(cluster, 'watched=1'), linearizable(register), documented];
    },
    // The reads of a controller rely on a lease, which assumes that its clock runs.
    faults: { also: role === 'member' ? ['suspend'] : [] },
    generate(random, input) {
      const site = siteOf(input.settings);
      return site === null ? generatePlan(role, random, input) : watchedPlan(random, input, site);
    },
    ...(role === 'controller' && { headlines: DOCUMENTED_HEADLINES }),
    knownBugs: `./bugs/${role}`,
  });
  // The option `generate` cannot choose the length of a run, so it is taken from the plan here.
  const generate = system.generate.bind(system);
  system.generate = (seed, duration, stated, isForFile) => {
    const input = generate(seed, duration, stated, isForFile);
    const last = input.plan.faults.at(-1);
    if (last === undefined) return input;
    const end = last.at + (('for' in last.fault ? last.fault.for : null) ?? 1);
    // With --set, every seed gets the duration of the input for a file, and a shorter one would leave no room for a theme.
    const chaos = isForFile === true ? input.span.chaos : end;
    return { ...input, span: { ...input.span, chaos, recovery: MIN_RECOVERY } };
  };
  return system;
}
