import type { Fault } from '../primitives/plan/fault-plan.ts';
import type { FaultField, FieldType, FieldValues, ValueField } from './descriptor/fault-field.ts';
import type { FaultKey, FaultOf } from './descriptor/fault-key.ts';
import { FAULTS, fieldsOf } from './fault-table.ts';

/*
 * Access to faults field by field. The casts here are safe because the compiler checks each descriptor's fields against the
 * type of its faults.
 */

/** A field of a fault with its name and its value. */
export type FieldValue = {
  [T in FieldType]: { readonly type: T; readonly name: string; readonly value: FieldValues[T] };
}[FieldType];

/**
 * A function for each type of field that draws a random value. A result of undefined omits the field, and
 * null discards the whole fault.
 */
export type FieldDraws = { readonly [T in FieldType]: () => FieldValues[T] | undefined | null };

/** Whether a field has one of the types that generators draw. The trigger of a pause has a generator of its own. */
export function isValueField(field: FaultField): field is ValueField {
  return !['choice', 'phase', 'selector', 'constant'].includes(field.type) && !('on' in field);
}

/** Returns a fault as a record, so that its fields can be read by name. */
export function propertiesOf(fault: Fault): Readonly<Record<string, unknown>> {
  return fault;
}

/**
 * Returns each field of a fault that has a type in `FieldValues`, with its name and value. The fields are
 * those of the fault's stored `kind`, and absent optional ones are omitted.
 */
export function valuesOf(fault: Fault): readonly FieldValue[] {
  return fieldsOf(fault.kind).flatMap(([name, field]) => {
    const value = propertiesOf(fault)[name];
    if (!isValueField(field) || (value === undefined && field.optional === true)) return [];
    return [{ type: field.type, name, value } as FieldValue];
  });
}

/** Builds a fault of a kind from the values of its fields, in the descriptor's order and with its constants. */
export function buildFault<K extends FaultKey>(key: K, values: Partial<FaultOf<K>>): FaultOf<K>;
export function buildFault(key: FaultKey, values: Readonly<Record<string, unknown>>): Fault;
export function buildFault(key: FaultKey, values: Readonly<Record<string, unknown>>): Fault {
  const fault: Record<string, unknown> = { kind: FAULTS[key].kind };
  for (const [name, field] of fieldsOf(key)) {
    const value = field.type === 'constant' ? field.value : values[name];
    if (value !== undefined) fault[name] = value;
  }
  return fault as Fault;
}

/** Draws a fault of a kind field by field, in the descriptor's order. Returns null if a field has no possible value. */
export function drawFault(key: FaultKey, draws: FieldDraws): Fault | null {
  const values: Record<string, unknown> = {};
  for (const [name, field] of fieldsOf(key)) {
    if (!isValueField(field)) continue;
    values[name] = draws[field.type]();
    if (values[name] === null) return null;
  }
  return buildFault(key, values);
}
