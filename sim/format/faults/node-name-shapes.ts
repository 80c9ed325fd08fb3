import type { LinkRef, NodeRef } from '../../index.ts';
import { listOf } from '../yaml/list-shape.ts';
import { writtenText } from '../yaml/place.ts';
import type { Mention } from '../yaml/place.ts';
import { record, required } from '../yaml/record.ts';
import { UNREADABLE } from '../yaml/shape.ts';
import type { Shape } from '../yaml/shape.ts';
import type { Field } from '../yaml/record.ts';

/** How the files of a system's scenarios name what faults hit. */
export interface FaultNames {
  /** A node that can crash or be paused. */
  readonly member: Shape<NodeRef>;
  /** Any node, as the end of a link. */
  readonly anyNode: Shape<NodeRef>;
  /** The groups of a partition. */
  readonly groups: Shape<readonly (readonly NodeRef[])[]>;
  /** A kind of message, which an armed crash can wait for. */
  readonly message: Shape<string>;
}

/** The groups of a partition. `example`: how two of them are written. */
export function groupsOf(member: Shape<NodeRef>, example: string): FaultNames['groups'] {
  return listOf(listOf(member, 'members', { min: 1 }), `groups of members, as in ${example}`, { min: 2 });
}

/** A directed link between two nodes. */
export function linkOf(node: Shape<NodeRef>): Shape<LinkRef> {
  return record('a link, { from: NODE, to: NODE }', linkEnds(node));
}

/** The two keys of a link. */
export function linkEnds(
  node: Shape<NodeRef>,
): readonly [Field<'from', NodeRef, false>, Field<'to', NodeRef, false>] {
  return [required('from', node, 'The sender.'), required('to', node, 'The receiver.')];
}

/** The name of a node: the whole file decides whether there is one. `pattern`: for the JSON schema alone. */
export function nodeShape(of: Mention['of'], pattern: string, expected: string): Shape<NodeRef> {
  return {
    expected,
    read(node, place) {
      const name = writtenText(node);
      if (name === null || name.length > 60) {
        place.complain(node, { expected });
        return UNREADABLE;
      }
      // Which nodes exist depends on the cluster, which may follow further down: checked at the end.
      place.mention(of, name, node);
      return name;
    },
    print: (value) => value,
    schema: () => ({ type: 'string', pattern: `^(${pattern})$` }),
  };
}
