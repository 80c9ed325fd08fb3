import { expect, it } from 'vitest';
import { RunRecorder } from './run-recorder.ts';

it('marks the notes that the system selects, in the lane of the node that logged them', () => {
  const recorder = new RunRecorder({
    note: (note: string) => `is ${note}`,
    mark: (note: string) => (note === 'alone' ? 'warning' : undefined),
  });
  recorder.event({ n: 1, t: 0, e: 'start', node: 'a', effects: [{ note: 'fine' }] });
  recorder.event({ n: 2, t: 7, e: 'start', node: 'b', effects: [{ note: 'fine' }, { note: 'alone' }] });
  expect(recorder.finish().head.marks).toEqual([
    { kind: 'warning', event: 2, at: 7, node: 1, description: 'is alone' },
  ]);
});
