import type { DecodedRun } from '../decoded-run.ts';
import { changeAt } from '../decoded-state.ts';
import { roleHistoryOf } from '../story.ts';

/** The role names that most protocols use, each with the CSS colour name for it. */
const KNOWN: ReadonlyMap<string, string> = new Map([
  ['leader', 'lead'],
  ['primary', 'lead'],
  ['follower', 'calm'],
  ['backup', 'calm'],
  ['replica', 'calm'],
  ['candidate', 'seeking'],
  ['pre-candidate', 'preparing'],
]);

/**
 * The colours for other role names, assigned in order of appearance. Colour-blind readers can distinguish
 * them too.
 */
const OTHERS = ['other-1', 'other-2', 'other-3', 'other-4'];

/**
 * Maps each role name in a run to a CSS colour name. The map is empty if there are too many roles to
 * distinguish.
 */
export function paletteOf(run: DecodedRun): ReadonlyMap<string, string> {
  const roles = new Set<string>();
  run.nodes.forEach((_, node) => {
    const value = roleHistoryOf(run, node);
    value?.plain.forEach((role, at) => {
      if (value.shapes[at] === 0 && roles.size < 10) roles.add(String(role));
    });
  });
  const others = [...roles].filter((role) => !KNOWN.has(role));
  if (others.length > OTHERS.length) return new Map();
  return new Map([...roles].map((role) => [role, KNOWN.get(role) ?? OTHERS[others.indexOf(role)] ?? 'calm']));
}

/** Returns a node's role after an event, or null if the node is down or has no role. */
export function roleAt(run: DecodedRun, node: number, event: number): string | null {
  const value = roleHistoryOf(run, node);
  if (value === null) return null;
  const at = changeAt(value, event);
  return at < 0 || value.shapes[at] !== 0 ? null : String(value.plain[at]);
}
