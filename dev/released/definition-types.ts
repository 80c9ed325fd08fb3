import { defineSystem, httpClient, program } from 'lockstep';
import type { ProgramNode, PropertyInfo } from 'lockstep';

/*
 * The types of `defineSystem` reject mistakes, but nothing that a release has run. Only the compiler checks this file.
 */

const app = program('./app.ts');
const get = { url: 'http://app/' };

/** Definitions that could never have worked. */
export function rejected(): void {
  // @ts-expect-error The node is named client.
  defineSystem({ nodes: { app, client: httpClient() }, requests: { clinet: [get] } });
  // @ts-expect-error The key is named method.
  defineSystem({ nodes: { app }, requests: { app: [get, { url: '/', methd: 'PUT' }] } });
  // @ts-expect-error The option is named faults. The error is on this line only if one signature applies.
  defineSystem({ nodes: { app }, fault: ['crash'] });
  // @ts-expect-error The duration has no unit.
  defineSystem({ nodes: { app }, duration: '60' });
}

/** Definitions whose types do not show all nodes or requests. */
export function accepted<Name extends string, Body>(
  nodes: Record<Name, ProgramNode>,
  requests: Record<Name, unknown[]>,
  bodies: Body[],
  first: Body,
): void {
  const members = Object.fromEntries(['node2', 'leader'].map((name) => [name, app]));
  const counter = { timers: [], start: () => 0, step: () => 1 };
  defineSystem({ nodes, requests });
  defineSystem({ nodes: { app }, requests: { app: [first, ...bodies] } });
  defineSystem({ nodes: members, requests: { leader: [get] } });
  defineSystem({ nodes: { ...members, node1: app }, requests: { node2: [get], leader: [{ call: 'add' }] } });
  defineSystem({ nodes: { counter }, requests: { counter: [{ url: '/', by: 2 }] } });
  defineSystem({
    settings: { lease: { kind: 'duration', default: '3s', summary: 'The lease.' } },
    nodes: () => ({ app }),
    requests: ({ lease }) => ({ app: [{ call: 'hold', with: [lease / 2] }] }),
  });
}

/** A property of a user's own, with the tier and the field that the manual of 0.5.0 shows. */
export const RULE: PropertyInfo = {
  id: 'acknowledges-at-once',
  sentence: 'A node acknowledges each message in the same step.',
  requirements: [],
  kind: 'always',
  tier: 'conformance',
  ruleFile: 'rules.ts',
};
