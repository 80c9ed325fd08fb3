import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { Member, MemberReader } from './member-reader.ts';

/** Hears that a member's state has changed. Either reading is null if the member is down, or reports nothing. */
export type OnChange = (node: NodeIndex, before: Member | null, after: Member | null) => void;

/** Returns a monitor that reads each new state of a member, and passes it on. */
export function memberWatch(
  view: WorldView<ProcessTypes>,
  reader: MemberReader,
  onChange: OnChange,
): Monitor<ProcessTypes> {
  const latest = new Map<NodeIndex, Member | null>(reader.members.map((node) => [node, null]));
  const update = (node: NodeIndex, after: Member | null): void => {
    const before = latest.get(node) ?? null;
    latest.set(node, after);
    onChange(node, before, after);
  };
  return {
    onStep(node, before, after) {
      if (before !== after && latest.has(node)) update(node, reader.of(view, node));
    },
    onStop(node) {
      if (latest.has(node)) update(node, null);
    },
  };
}

/** Returns the member whose disk a fault has wiped or damaged, if any. No promise of that member holds any longer. */
export function memberWithLostDisk(
  view: WorldView<ProcessTypes>,
  reader: MemberReader,
  fault: Fault,
): NodeIndex | undefined {
  if (fault.kind !== 'diskWipe' && fault.kind !== 'diskCorrupt') return undefined;
  return reader.members.find((node) => view.name(node) === fault.node);
}
