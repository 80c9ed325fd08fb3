import { expect, it } from 'vitest';
import { Results } from '../../search/results.ts';
import { ProbeAgenda } from './probe-agenda.ts';

const item = (key: string) => ({
  key,
  slot: 'a',
  priority: 5,
  after: {},
  probe: { kind: 'race', subjects: [] },
});

it.each([
  [null, 1],
  ['it fails', 3],
])(
  'runs a combination (skipped: %s) %i times, never twice at once or with the same probe',
  (skipped, attempts) => {
    const agenda = new ProbeAgenda(new Results({ accept: [], ignore: [] }));
    const tried = [...'112345'].filter((key) => {
      agenda.plan(item(key));
      if (!agenda.isOpen(item(key))) return false;
      agenda.begin(item(key));
      expect(agenda.isOpen(item('other'))).toBe(false);
      agenda.record(item(key), { skipped }, []);
      return true;
    });
    expect(tried).toEqual(['1', '2', '3'].slice(0, attempts));
  },
);

it('gives the rest of a probe a lower priority', () => {
  const agenda = new ProbeAgenda(new Results({ accept: [], ignore: [] }));
  agenda.record(item('1'), { skipped: null, hasRest: true }, []);
  expect(agenda.restOf(item('1')).priority).toBeLessThan(5);
});
