import { describe, expect, it } from 'vitest';
import {
  ELECTION,
  PASSED,
  deliver,
  member,
  record,
  send,
  tick,
  FORMATTERS,
} from '../testing/scripted-run.ts';
import { openRun } from './testing/open-page.ts';

const upTo = (length: number): number[] => Array.from({ length }, (_, index) => index);

describe('the state tree', () => {
  const first = { name: '', list: [], map: {}, peers: { bob: { next: 1 }, cem: { next: 1 } }, old: true };
  const second = { name: '', list: [], map: {}, peers: { bob: { next: 2 }, cem: { next: 1 } } };
  const recorded = record([
    tick(1, 'ann', { states: { ann: first, bob: 5 } }),
    tick(2, 'ann', { states: { ann: second } }),
    tick(3, 'ann', { states: { ann: { ...second, name: 'x' } } }),
    tick(4, 'bob', { states: { bob: upTo(52).map((index) => -index) } }),
  ]);

  it('shows raw states, and expands what has changed or the user opens', async () => {
    const page = await openRun(PASSED, recorded, '#event=2');
    await expect(page.outline('.details, .states > *')).toMatchFileSnapshot('golden/raw-states.txt');
    await page.fire(Object.assign(page.find('.tree details details', 'cem'), { open: true }), 'toggle');
    await page.press('ArrowRight');
    expect(page.texts('.tree details details')).toEqual(['bob', 'cemnext 1']);
  });

  it('steps through the changes of the chosen field', async () => {
    const page = await openRun(PASSED, recorded, '#event=1');
    await page.click('.key', 'name');
    expect(page.texts('.tree .steps span, .key[aria-pressed=true]')).toEqual(['name', 'name']);
    await page.click('[aria-label="Next change"]');
    expect(page.selected).toBe(3);
    expect(page.texts('.tree [disabled]')).toEqual(['→']);
    await page.click('[aria-label="Previous change"]');
    expect(page.selected).toBe(1);
    expect(page.texts('.tree [disabled]')).toEqual(['←']);
    await page.press('n');
    expect(page.selected).toBe(3);
  });

  it('shows the end of a long list, whose start is in the table', async () => {
    const page = await openRun(PASSED, recorded);
    expect(page.texts('.states .tree li')).toEqual([
      '2 earlier ones',
      ...upTo(50).map((index) => `${index + 2} ${-index - 2}`),
    ]);
    expect(page.texts('.nodes .changed')).toEqual(['[0, -1, -2, -3, -4, -5, -6, -7, -8, -9,…']);
  });

  it.each([
    [0, 'States are not known: the code has changed since this trace was written.'],
    [3, 'States are known up to event 3: there are too many.'],
    [4, 'It is down, and has no state.'],
  ])('explains a missing state if states were recorded up to event %i', async (statesUntil, text) => {
    const page = await openRun(PASSED, { ...recorded, head: { ...recorded.head, statesUntil } });
    await page.click('.nodes button', 'cem');
    expect(page.texts('.tree .none').join('')).toBe(text);
  });
});

describe('the details of an event', () => {
  it('describe saves, faults and nodes that are down', async () => {
    const page = await openRun(PASSED, ELECTION, '#event=5');
    expect(page.texts('.what')).toEqual(['ann save is durable; it started when the node timer tick fires']);
    expect(page.texts('.operator dt')).toEqual(['health']);
    await page.navigate('#event=9');
    expect(page.texts('.what em, .did, .links, .comparison')).toEqual(['Fault', 'bob goes down']);
    await page.navigate('#event=10');
    expect(page.texts('.comparison thead th')).toEqual(['', 'ann']);
    expect(page.texts('.states .none')).toEqual([
      'The node does not respond.',
      'None that is delivered before the run ends.',
      'It is down, and has no state.',
    ]);
    await page.navigate('#event=12');
    expect(page.outline('.comparison td')).toBe(
      'td.changed[data-title=bob](blank)\ntd.changed[data-title=bob](0)\n',
    );
  });

  it.each([
    [8, [], []],
    [12, ['and 4 more events'], []],
    [13, ['and 5 more events'], ['and more']],
  ])('limit the lists of %i messages and fields', async (count, moreEffects, moreMessages) => {
    const names = upTo(count).map((index) => `m${index}`);
    const page = await openRun(
      PASSED,
      record([
        tick(1, 'ann', {
          effects: names.map((name) => send('bob', name)),
          states: { ann: Object.fromEntries(names.map((name) => [name, 0])) },
        }),
        ...names.map((body) => ({ ms: 2, e: 'request', node: 'bob', from: 'ann', body })),
      ]),
      '#event=1',
    );
    expect(page.texts('.links dt, .more')).toEqual(['Effects', ...moreEffects]);
    expect(page.all('.event-link')).toHaveLength(8);
    expect(page.texts('.flight li')).toEqual([
      ...names.slice(0, 12).map((name) => `ann → bob ${name}`),
      ...moreMessages,
    ]);
    expect(page.texts('.comparison tbody th')).toEqual(names.slice(0, 12));
    expect(page.texts('.nodes thead th')).toEqual(['node', 'status', ...names.slice(0, 10)]);
  });
});

describe('the table of nodes', () => {
  it('does not mix raw states with formatted ones', async () => {
    const states = { ann: 'idle', bob: { state: 'raw', other: 1 } };
    const page = await openRun(
      PASSED,
      record([deliver(1, 'bob', 'ann', 'hello', { states })], {
        label: (state) => (typeof state === 'string' ? state : undefined),
      }),
    );
    expect(page.texts('.nodes td')).toEqual(['up', 'idle', 'up', '', 'down', '']);
  });

  it.each([
    [4, 'i.dot.other-4\n', 'role0'],
    [5, '', 'up'],
  ])('colours at most four unknown roles: %i', async (count, dot, legend) => {
    const events = upTo(count).map((index) =>
      tick(index, 'ann', { states: { ann: member(`role${index}`, 1) } }),
    );
    const page = await openRun(PASSED, record(events, FORMATTERS));
    expect(page.outline('.nodes .dot')).toEqual(dot);
    expect(page.texts('.legend li')[0]).toEqual(legend);
  });
});
