import { partsPerMillion, single } from '../../../sim/format/yaml/quantity.ts';
import { optional } from '../../../sim/format/yaml/record.ts';
import type { Field } from '../../../sim/format/yaml/record.ts';
import { oneOf } from '../../../sim/format/yaml/scalars.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';
import type { ValueSchemas } from '../configuration/value-schemas.ts';
import { describeDefaults } from './describe-defaults.ts';
import type { SectionPath, SettingType, StatedValue } from './setting.ts';
import { SETTINGS } from './table.ts';
import type { SettingRow } from './table.ts';

type RowIn<Section extends SectionPath> = Extract<SettingRow, { readonly section: Section }>;

type FieldOf<Row> = Row extends SettingRow ? Field<Row['key'], StatedValue<Row['type']>, true> : never;

/** The settings that a file states in one section, without its subsections. */
export type StatedIn<Section extends SectionPath> = {
  readonly [Row in RowIn<Section> as Row['key']]?: StatedValue<Row['type']>;
};

/** Returns the schema fields of the settings in one section of a file. */
export function fieldsIn<Section extends SectionPath>(
  section: Section,
  form: ValueSchemas,
): readonly FieldOf<RowIn<Section>>[] {
  const fields = SETTINGS.filter((setting) => setting.section === section).map((setting) =>
    optional(setting.key, schemaOf(setting.type, form), `${setting.doc} ${describeDefaults(setting)}`),
  );
  // The cast is safe, because `schemaOf` and `StatedValue` make the same choice for each type.
  return fields as FieldOf<RowIn<Section>>[];
}

/** The settings that a scenario states for one node. */
export type StatedForNode = Pick<StatedIn<'raft'>, Extract<SettingRow, { readonly perNode: true }>['key']>;

function schemaOf(type: SettingType, form: ValueSchemas): Schema<unknown> {
  switch (type.kind) {
    case 'duration':
      return form.duration(type.min, type.max);
    case 'count':
      return form.count(type.min, type.max);
    case 'ppm':
      return single(partsPerMillion, [type.min, type.max]);
    case 'boolean':
      return form.boolean;
    case 'word':
      return oneOf(type.words);
  }
}
