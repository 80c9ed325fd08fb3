import { expect, it } from 'vitest';
import { sampleShrunk } from '../testing/sample-shrunk.ts';
import { sampleProperties, violatedReport } from '../testing/sample.ts';
import { plainPaint } from './paint.ts';
import { shrunkFirstSummary } from './shrunk-first-summary.ts';

it.each([
  [{}, ['replay', 'why', 'run']],
  [{ replay: 'vitest' }, ['replay']],
])(
  'offers for a shrunk run with %j the commands %j, before those of the original run',
  (fields, commands) => {
    const report = { ...violatedReport, properties: sampleProperties.toReversed() };
    const text = shrunkFirstSummary(report, { ...sampleShrunk, ...fields }, plainPaint).join('\n');
    expect(text.match(/(?<=^ {2})(?:replay|why|run)\b/gm)).toEqual([...commands, 'replay', 'run']);
    expect(text).toContain('Each term has at most one leader');
  },
);
