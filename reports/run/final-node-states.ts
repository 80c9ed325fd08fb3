import { traceLine } from '../../sim/index.ts';
import type { NodeIndex, ProcessTypes, ReportFormatters, Violation, WorldView } from '../../sim/index.ts';
import type { FinalNodeState } from './final-node-state.ts';

/** The maximum number of state fields that are shown. Further fields are only named. */
const FACTS_SHOWN = 8;

/**
 * Returns the current states of the members, and of other nodes that a violation names. If the system has no
 * `state` formatter, the raw fields are shown.
 */
export function finalNodeStates<T extends ProcessTypes>(
  view: WorldView<T>,
  violation: Pick<Violation, 'node' | 'others'> | null,
  formatters: ReportFormatters = {},
): FinalNodeState[] {
  const named = violation === null ? [] : [violation.node, ...violation.others];
  const nodeStates: FinalNodeState[] = [];
  for (let node = 0; node < view.nodeCount; node++) {
    const isMember = view.isMember(node);
    if (!isMember && !named.includes(view.name(node))) continue;
    const state: unknown = view.state(node);
    const facts = factsOf(state, formatters);
    if (facts === undefined && !isMember) continue;
    nodeStates.push({
      node: view.name(node),
      condition: conditionOf(view, node),
      facts: { ...labelOf(state, formatters), ...facts },
    });
  }
  return nodeStates;
}

/** Returns whether a node is down, paused, saving or running. */
function conditionOf<T extends ProcessTypes>(
  view: WorldView<T>,
  node: NodeIndex,
): FinalNodeState['condition'] {
  if (!view.isUp(node)) return 'down';
  if (view.isPaused(node)) return 'paused';
  return view.savingSince(node) >= 0 ? 'saving' : 'running';
}

/** Returns the state's label as a field named `state`, or no field if the system has no labels. */
function labelOf(state: unknown, formatters: ReportFormatters): Readonly<Record<string, string>> {
  const named = state === undefined ? undefined : formatters.label?.(state);
  return named === undefined ? {} : { state: named };
}

function factsOf(state: unknown, formatters: ReportFormatters): Readonly<Record<string, string>> | undefined {
  if (formatters.state !== undefined) return state === undefined ? undefined : formatters.state(state);
  if (state === undefined) return {};
  if (typeof state !== 'object' || state === null || Array.isArray(state))
    return { value: formatBrief(state) };
  const facts = Object.entries(state).flatMap(([name, value]: [string, unknown]) =>
    value === undefined || typeof value === 'function' ? [] : [[name, formatBrief(value)] as const],
  );
  const others = facts.slice(FACTS_SHOWN).map(([name]) => name);
  return {
    ...Object.fromEntries(facts.slice(0, FACTS_SHOWN)),
    ...(others.length > 0 && { 'not shown': others.join(', ') }),
  };
}

/** The maximum length of a displayed value. The trace has the whole value. */
const MAX_BRIEF_LENGTH = 40;

function formatBrief(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  // `traceLine` needs an object around the value.
  const text = traceLine({ value }).slice('{"value":'.length, -1).replaceAll('"', '');
  return text.length <= MAX_BRIEF_LENGTH ? text : `${text.slice(0, MAX_BRIEF_LENGTH - 1)}…`;
}
