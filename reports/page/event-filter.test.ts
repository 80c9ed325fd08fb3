import { expect, it } from 'vitest';
import { NO_FILTER, filteredEvents } from './event-filter.ts';
import { decodeRecorded } from './page-file.ts';
import { PASSED, deliver, record, tick } from './testing/scripted-run.ts';

const run = decodeRecorded(
  PASSED,
  record([
    tick(1000, 'ann', { effects: [{ note: 'health check' }] }),
    tick(2000, 'bob', { effects: [{ note: 'heal (all)' }] }),
    { ...deliver(61_000, 'ann', 'bob', 'x'), message: { type: 'vote' } },
    { ...deliver(62_500, 'bob', 'ann', 'x'), message: { kind: 'append' } },
  ]),
);

it.each([
  [{}, [1, 2, 3, 4]],
  [{ node: 'bob' }, [2, 3]],
  [{ node: 'nobody' }, []],
  [{ kind: 'timer' }, [1, 2]],
  [{ words: 'vote' }, [3]],
  [{ node: 'ann', words: 'vote' }, []],
  [{ from: '2s', to: '1:01' }, [2, 3]],
  [{ from: '1:02.5' }, [4]],
  [{ from: '1m2s' }, [4]],
  [{ to: '1500ms' }, [1]],
  [{ from: 'abc', to: '2' }, [1, 2]],
  [{ words: 'heal' }, [2]],
  [{ words: 'HEA' }, [1, 2]],
  [{ words: '(all' }, [2]],
  [{ words: 'ann check' }, [1]],
  [{ words: 'from ann' }, [3, 4]],
  [{ words: '"from ann"' }, [3]],
])('lists for %j the events %j', (filter, events) => {
  expect([...filteredEvents(run, { ...NO_FILTER, ...filter })]).toEqual(events);
});
