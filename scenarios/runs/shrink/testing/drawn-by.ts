import { streams } from '../../../../sim/index.ts';
import type { Scenario } from '../../../input/file/scenario.ts';
import type { FailingRun, RunSource } from '../candidate.ts';

/** Returns this many scenarios that a source draws from a failing run, or none if it has none to offer. */
export function drawnBy(source: RunSource, failing: FailingRun, count: number): Scenario[] {
  const draw = source(failing, failing);
  const stream = streams(1).stream('test');
  return draw === null ? [] : Array.from({ length: count }, () => draw(stream));
}
