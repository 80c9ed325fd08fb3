import { isMap, isScalar } from 'yaml';
import { LONGEST_DURATION } from '../../index.ts';
import type { MeasureLimits } from '../../checks/property/measure.ts';
import { LIMITED_STATISTICS, byMeasure, isTime } from '../../checks/service/measure-objectives.ts';
import type { MeasureObjectives } from '../../checks/service/measure-objectives.ts';
import { durations, single } from '../yaml/quantity.ts';
import { optional, record } from '../yaml/record.ts';
import { UNREADABLE } from '../yaml/schema.ts';
import type { Schema } from '../yaml/schema.ts';
import type { YamlValue } from '../yaml/yaml-source.ts';

const time = single(durations, [0, LONGEST_DURATION]);

const number: Schema<number> = {
  expected: 'a number, because the name of the measure does not end in Ms or Micros',
  read(node, location) {
    if (isScalar(node) && typeof node.value === 'number' && Number.isFinite(node.value)) return node.value;
    location.report(node, { expected: this.expected });
    return UNREADABLE;
  },
  print: (value) => value,
  jsonSchema: () => ({ type: 'number' }),
};

const LIMITS = `limits of the measure: { ${LIMITED_STATISTICS.join(', ')} }`;

/** Returns the schema of `objectives.measures`, whose keys are the names of measures. `share` is the schema of a share. */
export function measureObjectivesSchema(share: Schema<number>): Schema<MeasureObjectives> {
  const limitsOf = (measure: string): Schema<MeasureLimits> =>
    record(
      LIMITS,
      LIMITED_STATISTICS.map((statistic) => {
        const schema = statistic === 'share' ? share : isTime(measure, statistic) ? time : number;
        return optional(statistic, schema, `The limit on the ${statistic} of the measure in each run.`);
      }),
    );
  return {
    expected: 'limits by the name of a measure, such as { failoverMs: { max: 10s } }',
    read(node, location) {
      if (!isMap(node)) {
        location.report(node, { expected: this.expected });
        return UNREADABLE;
      }
      const names = new Set(node.items.flatMap(({ key }) => (isScalar(key) ? [String(key.value)] : [])));
      const fields = [...names].map((name) => optional(name, limitsOf(name), ''));
      const read = record(this.expected, fields).read(node, location);
      if (read === UNREADABLE) return read;
      const [empty] = byMeasure(read).find(([, limits = {}]) => Object.keys(limits).length === 0) ?? [];
      if (empty === undefined) return read as MeasureObjectives;
      location.key(empty).report(node.get(empty, true) as YamlValue, { found: 'no limit', expected: LIMITS });
      return UNREADABLE;
    },
    print: (objectives) =>
      Object.fromEntries(byMeasure(objectives).map(([name, limits]) => [name, limitsOf(name).print(limits)])),
    jsonSchema: () => ({
      type: 'object',
      patternProperties: { '(Ms|Micros)$': { ...limitsOf('Ms').jsonSchema(), minProperties: 1 } },
      additionalProperties: { ...limitsOf('').jsonSchema(), minProperties: 1 },
    }),
  };
}
