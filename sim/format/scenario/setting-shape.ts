import type { Setting } from '../../index.ts';
import { durationRange, percentages, range } from '../yaml/quantity.ts';
import type { Range } from '../yaml/quantity.ts';
import { optional } from '../yaml/record.ts';
import type { Field } from '../yaml/record.ts';
import { countRange, oneOf, text, truth } from '../yaml/scalars.ts';
import type { Shape } from '../yaml/shape.ts';

/** Greatest count where a system does not say how many make sense. */
const MAX_VALUE = 1_000_000;

/** How a file writes what a system declares for one of its own keys. */
function shapeOf(setting: Setting): Shape<unknown> {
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
      return truth;
    case 'text':
      return text('one line of text', '\\S.*', 300);
  }
}

/** A key of a system's scenario files, as the reader takes it. */
export function settingField(name: string, setting: Setting): Field<string, unknown, true> {
  const shape = shapeOf(setting);
  const usual = defaultOf(setting, shape);
  return optional(name, shape, `${setting.summary.replace(/\.?$/, '.')} Default ${usual}.`);
}

/** The default, as a file would write it. */
function defaultOf({ default: usual }: Setting, shape: Shape<unknown>): string {
  return JSON.stringify(shape.print(typeof usual === 'object' ? usual : statedValue(usual))).replaceAll(
    '"',
    '',
  );
}

/** The value of a run, as a file states it. */
export function statedValue(value: number | string | boolean): Range | string | boolean {
  return typeof value === 'number' ? [value, value] : value;
}
