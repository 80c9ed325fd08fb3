import type { FaultPlan, SkippedItem } from '../../primitives/plan/fault-plan.ts';
import type { Measure } from '../../checks/property/measure.ts';
import type { LineReader } from './line-reader.ts';
import { TRACE_SCHEMA } from './trace-format.ts';
import type { FailureRate, TraceFooter, TraceHeader } from './trace-format.ts';
import { validateAccept } from '../../checks/property/accepted-failure.ts';
import type { AcceptedFailure } from '../../checks/property/accepted-failure.ts';
import type { Violation } from '../../checks/property/violation.ts';
import type { Obligations } from '../../checks/property/obligations.ts';
import { isRecord } from '../../primitives/values/is-record.ts';

/** The fields of the two kinds of measure: a summary and a share. */
const MEASURE_FIELDS = [
  ['n', 'min', 'p50', 'p99', 'max', 'mean'],
  ['n', 'right', 'share'],
];

/** Parses the header, which is the first line of a trace. */
export function readHeader(line: LineReader): TraceHeader {
  if (!line.has('lockstep')) line.fail('lockstep', 'present: the first line of a trace says what wrote it');
  if (line.fields['schema'] !== TRACE_SCHEMA)
    line.fail('schema', `${TRACE_SCHEMA}, the version that can be read`);
  const seed = line.fields['seed'];
  if (typeof seed !== 'string' && !(typeof seed === 'number' && Number.isSafeInteger(seed) && seed >= 0)) {
    line.fail('seed', 'a non-negative integer or a string');
  }
  const plan = line.fields['plan'];
  if (!isPlan(plan)) line.fail('plan', 'an object with the lists "faults" and "requests"');
  const { nearby, obligations, accept } = line.fields;
  if (accept !== undefined && validateAccept(accept) !== null)
    line.fail('accept', 'a list of objects with "failure" and "reason"');
  if (obligations !== undefined && !areObligations(obligations))
    line.fail('obligations', 'an object with the list "required"');
  if (nearby !== undefined && !isRate(nearby)) line.fail('nearby', 'the counts "failures" and "runs"');
  return {
    schema: TRACE_SCHEMA,
    lockstep: line.text('lockstep'),
    scenario: line.text('scenario'),
    ...(line.has('substitute') && { substitute: line.text('substitute') }),
    seed,
    plan,
    configuration: line.fields['configuration'],
    codeDigest: line.text('codeDigest'),
    ...(nearby !== undefined && { nearby }),
    ...(line.has('origin') && { origin: line.text('origin') }),
    ...(obligations !== undefined && { obligations }),
    ...(accept !== undefined && { accept: accept as readonly AcceptedFailure[] }),
  };
}

/** Parses the footer, which is the last line of a trace. */
export function readFooter(line: LineReader): TraceFooter {
  const verdict = line.fields['verdict'];
  if (verdict !== 'passed' && verdict !== 'violated') line.fail('verdict', '"passed" or "violated"');
  const measures = line.record('measures');
  if (!areMeasures(measures)) line.fail('measures', 'an object of measures');
  const violation = line.fields['violation'];
  if (violation !== null && !isViolation(violation)) line.fail('violation', 'a violation or null');
  return {
    verdict,
    events: line.count('events'),
    hash: line.text('hash'),
    measures,
    violation,
    headerDigest: line.text('headerDigest'),
  };
}

/** Whether a value has the structure of a plan. The run itself validates the content. */
function isPlan(value: unknown): value is FaultPlan {
  if (!isRecord(value) || !areTimed(value['faults'], 'fault') || !areTimed(value['requests'], 'node')) {
    return false;
  }
  const { skipped } = value;
  return skipped === undefined || (Array.isArray(skipped) && skipped.every(isSkipped));
}

function isRate(value: unknown): value is FailureRate {
  return isRecord(value) && Number.isSafeInteger(value['failures']) && Number.isSafeInteger(value['runs']);
}

function isSkipped(value: unknown): value is SkippedItem {
  if (!isRecord(value) || (value['why'] !== 'absent' && value['why'] !== 'late')) return false;
  const what = [value['what']];
  return areTimed(what, 'fault') || areTimed(what, 'node');
}

function areTimed(value: unknown, field: string): boolean {
  return (
    Array.isArray(value) &&
    value.every((item: unknown) => isRecord(item) && typeof item['at'] === 'number' && field in item)
  );
}

function areMeasures(value: Readonly<Record<string, unknown>>): value is Readonly<Record<string, Measure>> {
  return Object.values(value).every(
    (measure) =>
      isRecord(measure) &&
      MEASURE_FIELDS.some((fields) => fields.every((name) => typeof measure[name] === 'number')),
  );
}

function isViolation(value: unknown): value is Violation {
  return isRecord(value) && typeof value['property'] === 'string' && typeof value['message'] === 'string';
}

function areObligations(value: unknown): value is Obligations {
  if (!isRecord(value)) return false;
  const { required, expected = [], faults = [], operations = [] } = value;
  return (
    [required, expected].every((ids) => Array.isArray(ids) && ids.every((id) => typeof id === 'string')) &&
    Array.isArray(operations) &&
    operations.every(Number.isInteger) &&
    (faults === 'some' || (Array.isArray(faults) && faults.every(Number.isInteger)))
  );
}
