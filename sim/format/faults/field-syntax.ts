import { MILLISECOND, SESSION_PHASES } from '../../index.ts';
import type { FaultField, LinkRef, NodeRef, FaultTrigger } from '../../index.ts';
import { ifDefined } from '../yaml/if-defined.ts';
import { durationRange, durations, partsPerMillion, percentages, single } from '../yaml/quantity.ts';
import { optional, record, required } from '../yaml/record.ts';
import type { AnyField, RecordOf } from '../yaml/record.ts';
import { count, oneOf, booleanSchema, text } from '../yaml/scalars.ts';
import type { JsonSchema, Schema } from '../yaml/schema.ts';
import { linkEnds, linkOf } from './node-name-schemas.ts';
import type { FaultNames } from './node-name-schemas.ts';
import { span } from './time-fields.ts';

/** The values of a mapping in a scenario file, by key. */
export type Written = Readonly<Record<string, unknown>>;

/** How a scenario file writes one field of a fault: with one key, or with several. */
export interface FieldSyntax<Value = unknown, Keys = Written> {
  readonly keys: readonly AnyField[];
  /** The field's text in the synopsis of its fault, such as `for: DURATION`. An optional field has none. */
  readonly outline?: string;
  /** Further rules of the JSON schema, for the mapping that has the keys. */
  readonly schema?: JsonSchema;
  read(written: Keys): Value | undefined;
  write(value: Value): Keys;
  /** Checks that the field's keys are consistent with each other. */
  check?(written: Keys): { readonly found: string; readonly expected: string } | null;
}

const COUNT = count(1, 1_000_000);

/**
 * Returns the syntax of the field `key`, or null if scenario files omit the field because the kind of fault
 * implies it.
 */
export function fieldSyntax(key: string, field: FaultField, names: FaultNames): FieldSyntax | null {
  const plain = (schema: Schema<unknown>, placeholder: string): FieldSyntax => {
    const doc = 'doc' in field ? field.doc : '';
    const isOptional = field.type === 'choice' || ('optional' in field && field.optional === true);
    return {
      keys: [(isOptional ? optional : required)(key, schema, doc)],
      ...(!isOptional && { outline: `${key}: ${placeholder}` }),
      read: (written) => written[key],
      write: (value) => ({ [key]: value }),
    };
  };
  switch (field.type) {
    case 'node':
      return plain(names.member, 'NODE');
    case 'link':
      return plain(linkOf(names.anyNode), 'LINK');
    case 'target':
      return targetSyntax(names, field.doc);
    case 'targetOrAll':
      return plain(targetOrAll(names), 'TARGET');
    case 'groups':
      return plain(names.groups, 'GROUPS');
    case 'duration':
      return plain(span, 'DURATION');
    case 'period':
      return plain(single(durations, [MILLISECOND, Infinity]), 'DURATION');
    case 'latency':
      return plain(durationRange(0, Infinity), 'RANGE');
    case 'share':
      return plain(single(percentages), 'SHARE');
    case 'ppm':
      return plain(single(partsPerMillion), 'ERROR');
    case 'flag':
      return plain(booleanSchema, 'BOOLEAN');
    case 'choice':
      return plain(oneOf(field.values), 'WORD');
    case 'trigger':
      return field.on === 'clock' ? clockTriggerSyntax(field.doc) : triggerSyntax(names);
    case 'phase':
      return phaseSyntax();
    case 'selector':
    case 'constant':
      return null;
  }
}

/** Returns the syntax of a link whose `from` and `to` are siblings of the fault's other keys. */
export function inlineLinkSyntax({ anyNode }: FaultNames): FieldSyntax {
  return withKeys(linkEnds(anyNode), {
    outline: 'from: NODE, to: NODE',
    read: ({ from, to }): LinkRef => ({ from, to }),
    write: (link: LinkRef) => link,
  });
}

/**
 * Builds the syntax of a fault's field from its YAML keys and its functions. It exists so that TypeScript
 * infers the functions' parameter types from `keys`.
 */
function withKeys<const F extends readonly AnyField[], Value>(
  keys: F,
  syntax: Omit<FieldSyntax<Value, RecordOf<F>>, 'keys'>,
): FieldSyntax {
  return { keys, ...syntax };
}

/** Returns the syntax of a fault's target: exactly one of the keys `link` and `node`. */
function targetSyntax({ anyNode }: FaultNames, docOfNode: string): FieldSyntax {
  const keys = [
    optional('link', linkOf(anyNode), 'The target link (directed); alternatively `node`.'),
    optional('node', anyNode, `${docOfNode}; alternatively \`link\`.`),
  ] as const;
  return withKeys(keys, {
    outline: 'link or node',
    schema: { oneOf: [{ required: ['link'] }, { required: ['node'] }] },
    read: ({ link, node }) => link ?? node,
    write: (target: NodeRef | LinkRef) => (typeof target === 'string' ? { node: target } : { link: target }),
    check({ link, node }) {
      if ((link === undefined) !== (node === undefined)) return null;
      const found = link === undefined ? 'neither link nor node' : 'both link and node';
      return { found, expected: 'one of the two' };
    },
  });
}

function targetOrAll({ anyNode }: FaultNames): Schema<NodeRef | LinkRef> {
  const link = linkOf(anyNode);
  return {
    expected: 'all, a node, or a link { from: NODE, to: NODE }',
    read(found, location) {
      if ('items' in found) return link.read(found, location);
      return found.value === 'all' ? 'all' : anyNode.read(found, location);
    },
    print: (value) => (typeof value === 'string' ? value : link.print(value)),
    jsonSchema: () => ({ anyOf: [{ const: 'all' }, anyNode.jsonSchema(), link.jsonSchema()] }),
  };
}

/** Returns the syntax of a trigger: at most one of `onSave`, `afterSave`, `afterChange` and `afterSend`. */
function triggerSyntax({ message }: FaultNames): FieldSyntax {
  const send = record('{ message: KIND, n: COUNT }', [
    optional('message', message, 'The kind of message. Default: any kind.'),
    optional('n', COUNT, 'The number of such messages. Default: 1.'),
  ]);
  const keys = [
    optional(
      'onSave',
      COUNT,
      'Injected not immediately, but when the n-th save from now starts; a crash loses that save.',
    ),
    optional(
      'afterSave',
      COUNT,
      'Injected when the n-th save from now is durable, before any later effect leaves the node.',
    ),
    optional('afterChange', COUNT, "Injected right after a program's n-th file change from now."),
    optional(
      'afterSend',
      send,
      'Injected right after the n-th message of a kind from now; an isolation drops that message in flight.',
    ),
  ] as const;
  return withKeys(keys, {
    read({ onSave, afterSave, afterChange, afterSend }): FaultTrigger | undefined {
      if (onSave !== undefined) return { on: 'save', n: onSave };
      if (afterSave !== undefined) return { on: 'saved', n: afterSave };
      if (afterChange !== undefined) return { on: 'save', of: 'change', n: afterChange };
      return afterSend && { on: 'send', n: afterSend.n ?? 1, ...ifDefined('message', afterSend.message) };
    },
    write(when: FaultTrigger) {
      if (when.on === 'send') return { afterSend: { ...ifDefined('message', when.message), n: when.n } };
      if (when.on === 'saved') return { afterSave: when.n };
      return when.of === 'change' ? { afterChange: when.n } : { onSave: when.n };
    },
    check: (written) =>
      keys.filter(({ key }) => written[key] !== undefined).length <= 1
        ? null
        : { found: 'several triggers', expected: `one of ${keys.map(({ key }) => key).join(', ')}` },
  });
}

/** Returns the syntax of the trigger of a pause. */
function clockTriggerSyntax(doc: string): FieldSyntax {
  return withKeys([optional('betweenClockReads', COUNT, doc)] as const, {
    read: ({ betweenClockReads: n }) => (n === undefined ? undefined : { on: 'clock', n }),
    write: ({ n }: { readonly n: number }) => ({ betweenClockReads: n }),
  });
}

/** Returns the syntax of a session-phase trigger. If `n` is given without `phase`, it counts statements. */
function phaseSyntax(): FieldSyntax {
  const keys = [
    optional('phase', oneOf(SESSION_PHASES), 'The phase of a database session that the fault waits for.'),
    optional(
      'statement',
      text('the beginning of a statement', '\\S.*', 300),
      'Only statements that begin like this count.',
    ),
    optional('n', COUNT, 'Which time that phase is reached; without it, the next.'),
  ] as const;
  return withKeys(keys, {
    read: ({ phase, statement, n }): FaultTrigger | undefined =>
      phase === undefined && statement === undefined && n === undefined
        ? undefined
        : { on: 'send', n: n ?? 1, phase: phase ?? 'statement', ...ifDefined('statement', statement) },
    write: (when: FaultTrigger) =>
      when.on === 'send'
        ? {
            ...ifDefined('phase', when.phase),
            ...ifDefined('statement', when.statement),
            ...(when.n > 1 && { n: when.n }),
          }
        : {},
  });
}
