import type { LinkRef, NodeRef } from '../../index.ts';
import { listOf } from '../yaml/list-schema.ts';
import { writtenText } from '../yaml/yaml-location.ts';
import type { NameReference } from '../yaml/yaml-location.ts';
import { record, required } from '../yaml/record.ts';
import { UNREADABLE } from '../yaml/schema.ts';
import type { Schema } from '../yaml/schema.ts';
import type { Field } from '../yaml/record.ts';

/** The schemas for the names of fault targets in a system's scenario files. */
export interface FaultNames {
  /** A node that can crash or be paused. */
  readonly member: Schema<NodeRef>;
  /** Any node, as the end of a link. */
  readonly anyNode: Schema<NodeRef>;
  /** The groups of a partition. */
  readonly groups: Schema<readonly (readonly NodeRef[])[]>;
  /** A kind of message, which an armed crash can wait for. */
  readonly message: Schema<string>;
  /** A state, which any fault can wait for. */
  readonly state: Schema<string>;
}

/** Returns the schema of a partition's groups. `example` shows two groups, for error messages. */
export function groupsOf(member: Schema<NodeRef>, example: string): FaultNames['groups'] {
  return listOf(listOf(member, 'members', { min: 1 }), `groups of members, as in ${example}`, { min: 2 });
}

/** Returns the schema of a directed link between two nodes. */
export function linkOf(node: Schema<NodeRef>): Schema<LinkRef> {
  return record('a link, { from: NODE, to: NODE }', linkEnds(node));
}

/** Returns the fields `from` and `to` of a link. */
export function linkEnds(
  node: Schema<NodeRef>,
): readonly [Field<'from', NodeRef, false>, Field<'to', NodeRef, false>] {
  return [required('from', node, 'The sender.'), required('to', node, 'The receiver.')];
}

/**
 * Returns the schema of a node's name. Whether the node exists is checked once the whole file is parsed.
 * `pattern` is used only in the JSON schema.
 */
export function nodeSchema(of: NameReference['of'], pattern: string, expected: string): Schema<NodeRef> {
  return {
    expected,
    read(node, location) {
      const name = writtenText(node);
      if (name === null || name.length > 60) {
        location.report(node, { expected });
        return UNREADABLE;
      }
      // The cluster may be defined later in the file, so the name is checked at the end.
      location.addReference(of, name, node);
      return name;
    },
    print: (value) => value,
    jsonSchema: () => ({ type: 'string', pattern: `^(${pattern})$` }),
  };
}
