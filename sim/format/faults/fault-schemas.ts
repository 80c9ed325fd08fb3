import { FAULTS, FAULT_KEYS, buildFault, fieldsOf, propertiesOf } from '../../index.ts';
import type { Descriptor, Fault, FaultKey, TimedFault } from '../../index.ts';
import type { Variant } from '../yaml/keyed-union.ts';
import { record, required } from '../yaml/record.ts';
import type { AnyField } from '../yaml/record.ts';
import { UNREADABLE, mapSchema } from '../yaml/schema.ts';
import type { Schema } from '../yaml/schema.ts';
import { afterField } from './after-field.ts';
import { fieldSyntax, inlineLinkSyntax } from './field-syntax.ts';
import type { FieldSyntax, Written } from './field-syntax.ts';
import type { FaultNames } from './node-name-schemas.ts';
import { at } from './time-fields.ts';

/** The syntax of a field, with the name of the fault's property that holds its value. */
type NamedSyntax = FieldSyntax & { readonly name: string };

/**
 * Returns the syntax of each fault of the given scopes, with the key that identifies it in a scenario file.
 */
export function faultVariants(
  names: FaultNames,
  scopes: readonly Descriptor['scope'][] = ['any'],
): readonly Variant<TimedFault>[] {
  return FAULT_KEYS.filter((key) => scopes.includes(FAULTS[key].scope)).map((key) => ({
    key,
    schema: FAULTS[key].syntax === 'flat' ? flatSchema(key, names) : nestedSchema(key, names),
  }));
}

/** Returns the schema of a fault with the flat layout: `{ at: 1s, crash: a, for: 2s }`. */
function flatSchema(key: FaultKey, names: FaultNames): Schema<TimedFault> {
  const fields = syntaxOf(key, names);
  return mapSchema(
    mapping(key, fields, [at, afterField(names.state)]),
    (written) => ({ ...timingOf(written), fault: readFault(key, fields, written) }),
    (timed) => ({ ...timingOf(timed), ...writeFault(timed.fault, fields) }),
  );
}

/** Returns the schema of a fault with the nested layout: `{ at: 1s, pause: { node: a, for: 2s } }`. */
function nestedSchema(key: FaultKey, names: FaultNames): Schema<TimedFault> {
  const fields = syntaxOf(key, names);
  const inner = mapping(`${key}: { ${fields.flatMap(({ outline }) => outline ?? []).join(', ')} }`, fields);
  const keys: readonly AnyField[] = [at, afterField(names.state), required(key, inner, FAULTS[key].doc)];
  return mapSchema<Written, TimedFault>(
    record(key, keys),
    (written) => ({ ...timingOf(written), fault: readFault(key, fields, written[key] as Written) }),
    (timed) => ({ ...timingOf(timed), [key]: writeFault(timed.fault, fields) }),
  );
}

/**
 * Returns the syntax of each field that scenario files contain for a kind of fault. The keys of a trigger
 * come last.
 */
function syntaxOf(key: FaultKey, names: FaultNames): readonly NamedSyntax[] {
  const { syntax: layout, doc } = FAULTS[key];
  return fieldsOf(key)
    .toSorted(([, a], [, b]) => Number(a.type === 'trigger') - Number(b.type === 'trigger'))
    .flatMap(([name, field], index) => {
      const syntax =
        layout === 'nestedLink' && field.type === 'link'
          ? inlineLinkSyntax(names)
          : layout === 'flat' && index === 0 && 'doc' in field
            ? fieldSyntax(key, { ...field, doc }, names)
            : fieldSyntax(name, field, names);
      return syntax === null ? [] : [{ ...syntax, name }];
    });
}

/**
 * Returns the schema of a YAML mapping for a fault. Its keys are the fixed ones in `before`, such as `at`,
 * followed by the keys of the fault's `fields`. `what` names the mapping in error messages.
 */
function mapping(
  what: string,
  fields: readonly FieldSyntax[],
  before: readonly AnyField[] = [],
): Schema<Written> {
  const schema: Schema<Written> = record(what, [...before, ...fields.flatMap(({ keys }) => keys)]);
  return {
    ...schema,
    read(found, location) {
      const written = schema.read(found, location);
      if (written === UNREADABLE) return written;
      const problems = fields.flatMap((field) => field.check?.(written) ?? []);
      for (const problem of problems) location.report(found, problem);
      return problems.length === 0 ? written : UNREADABLE;
    },
    jsonSchema: () => fields.reduce((schema, field) => ({ ...schema, ...field.schema }), schema.jsonSchema()),
  };
}

function timingOf(item: Written | TimedFault): Omit<TimedFault, 'fault'> {
  const { at: time, after } = item as Omit<TimedFault, 'fault'>;
  return { at: time, ...(after !== undefined && { after }) };
}

function readFault(key: FaultKey, fields: readonly NamedSyntax[], written: Written): Fault {
  return buildFault(key, Object.fromEntries(fields.map((field) => [field.name, field.read(written)])));
}

function writeFault(fault: Fault, fields: readonly NamedSyntax[]): Written {
  return fields.reduce<Written>((written, field) => {
    const value = propertiesOf(fault)[field.name];
    return value === undefined ? written : { ...written, ...field.write(value) };
  }, {});
}
