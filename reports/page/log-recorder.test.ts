import { expect, it } from 'vitest';
import { LogRecorder, MAX_LOG_LINES } from './log-recorder.ts';

it('keeps the latest lines of a long log, and counts the others', () => {
  const recorder = new LogRecorder();
  const total = 2 * MAX_LOG_LINES + 3;
  for (let event = 1; event <= total; event++) recorder.add(event, 'ready');
  recorder.add(total, undefined);
  const { lines, omitted } = recorder.finish();
  expect({ first: lines[0]?.event, last: lines.at(-1)?.event, omitted }).toEqual({
    first: MAX_LOG_LINES + 4,
    last: total,
    omitted: MAX_LOG_LINES + 3,
  });
});
