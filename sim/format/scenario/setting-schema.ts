import type { Setting } from '../../index.ts';
import { durationRange, percentages, range } from '../yaml/quantity.ts';
import type { Range } from '../yaml/quantity.ts';
import { optional } from '../yaml/record.ts';
import type { Field } from '../yaml/record.ts';
import { countRange, oneOf, text, booleanSchema } from '../yaml/scalars.ts';
import type { Schema } from '../yaml/schema.ts';

/**
 * The largest value that a scenario file may give for a system's integer setting, if the setting declares no
 * maximum.
 */
const MAX_VALUE = 1_000_000;

/** Returns the schema for the value of a system's custom setting. */
function schemaOf(setting: Setting): Schema<unknown> {
  switch (setting.kind) {
    case 'count':
      return countRange(setting.from ?? 0, setting.to ?? MAX_VALUE);
    case 'duration':
      return durationRange(setting.from ?? 0, setting.to ?? Infinity);
    case 'share':
      return range(percentages, [setting.from ?? 0, setting.to ?? 1]);
    case 'choice':
      return oneOf(setting.of);
    case 'flag':
      return booleanSchema;
    case 'text':
      return text('one line of text', '\\S.*', 300);
  }
}

/** Returns the scenario file field for a system's custom setting. */
export function settingField(name: string, setting: Setting): Field<string, unknown, true> {
  const schema = schemaOf(setting);
  const usual = defaultOf(setting, schema);
  return optional(name, schema, `${setting.summary.replace(/\.?$/, '.')} Default ${usual}.`);
}

/** Formats a setting's default in the syntax of a scenario file. */
function defaultOf({ default: usual }: Setting, schema: Schema<unknown>): string {
  return JSON.stringify(schema.print(typeof usual === 'object' ? usual : statedValue(usual))).replaceAll(
    '"',
    '',
  );
}

/**
 * Converts a setting's value in one run to its form in a scenario file, where a number is a range with equal
 * ends.
 */
export function statedValue(value: number | string | boolean): Range | string | boolean {
  return typeof value === 'number' ? [value, value] : value;
}
