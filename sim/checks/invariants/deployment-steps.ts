import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { PropertyFamily } from '../property/property.ts';
import { validateProcessFunction } from '../../world/spec/pure-process.ts';

/** The steps of a deployment, in order. Each is a node name, or a list of nodes that change in any order. */
export type DeploymentSteps = readonly (string | readonly string[])[];

/**
 * Validates a system's `deployment` option, which may come from untyped JavaScript. Returns an error message,
 * or null if it is valid.
 */
export function validateDeployment(steps: unknown, nodes: readonly string[]): string | null {
  if (steps === undefined) return null;
  const names: unknown[] = Array.isArray(steps) ? steps.flat() : [null];
  if (!names.every((name) => typeof name === 'string'))
    return "deployment must be a list of steps, each a node or a list of nodes: ['migration', ['a', 'b']]";
  const unknown = names.find((name) => !nodes.includes(name));
  if (unknown !== undefined)
    return `deployment names '${unknown}', and there is no such node; available: ${nodes.join(', ')}`;
  const duplicate = names.find((name, at) => names.indexOf(name) < at);
  return duplicate === undefined ? null : `deployment names '${duplicate}' twice: a node belongs to one step`;
}

/** Validates the `next` version in a node's definition. Returns an error message, or null if it is valid. */
export function validateNextVersion(name: string, node: Readonly<Record<string, unknown>>): string | null {
  if (node['next'] === undefined || node['process'] === undefined) return null;
  const [old, next] = [node['process'], node['next']].map((each) => Object(each) as Record<string, unknown>);
  if ('settled' in (old ?? {}) || 'settled' in (next ?? {}))
    return `'${name}' runs a program, which names its next version itself: program('./server.ts', { next: './next/server.ts' })`;
  if (!Array.isArray(next?.['timers'])) return `next of '${name}' must be a process: { timers, start, step }`;
  return (
    validateProcessFunction(`${name}.next`, 'start', next['start']) ??
    validateProcessFunction(`${name}.next`, 'step', next['step'])
  );
}

/** The id of the built-in property that is added to every system with a next version. */
export const DEPLOYMENT_COMPLETES = 'deployment-completes';

/** Checks that some run completes the deployment. If none does, the next version has not been tested. */
export const completionOfDeployment: PropertyFamily<ProcessTypes> = {
  name: DEPLOYMENT_COMPLETES,
  properties: [
    {
      id: DEPLOYMENT_COMPLETES,
      sentence: 'A run ends with the next version on all nodes, and with all migrations done.',
      requirements: [],
      kind: 'sometimes',
    },
  ],
  monitor: (view, report) => ({
    onEnd() {
      const versions = Array.from({ length: view.nodeCount }, (_, node) => view.version?.(node) ?? 'next');
      if (versions.every((each) => each === 'next' || each === 'migrated'))
        report.exercise(DEPLOYMENT_COMPLETES);
    },
  }),
};
