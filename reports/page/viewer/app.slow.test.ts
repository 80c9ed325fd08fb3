import { describe, expect, it } from 'vitest';
import { moment } from '../../../sim/format/text/number-format.ts';
import type { PageRun } from '../page-data.ts';
import { decodeRecorded, pageFile, withRun, withWaits } from '../page-file.ts';
import {
  ELECTION,
  FORMATTERS,
  PASSED,
  deliver,
  failedAt,
  member,
  record,
  send,
  stepAt,
  tick,
} from '../testing/scripted-run.ts';
import { Page, openRun } from './testing/open-page.ts';

const FAILED = failedAt([
  stepAt(5, 'ann', 'sends vote to bob'),
  stepAt(6, 'bob', 'receives vote from ann'),
  stepAt(7, 'ann', 'receives yes from bob'),
  stepAt(9, null, 'crash bob'),
  stepAt(12, 'bob', 'starts, disk empty'),
  stepAt(15, 'cem', 'receives yes from bob'),
]);

/** The time of event 6. */
const ELECTION_AT_6 = decodeRecorded(PASSED, ELECTION).event(6).at;

const SHRUNK_STEPS = [
  { ...stepAt(3, 'cem', 'wins'), changes: [{ name: 'role', before: 'follower', after: 'leader' }] },
  stepAt(5, 'ann', 'learns of it'),
  stepAt(6, 'cem', 'does not step down'),
];

const SHRUNK: PageRun = {
  ...failedAt(SHRUNK_STEPS, {
    headline: 'safety',
    expected: 'A term has one leader.',
    seen: 'Term 2 has two leaders.',
    versions: 'ann runs the old version',
    waitingFor: 'a vote',
    nodes: ['cem'],
  }),
  role: 'shrunk',
  faultCount: 1,
  replay: 'lockstep replay trace.jsonl',
};

const BOTH_RUNS = withRun(
  withWaits(pageFile('', FAILED, ELECTION), [{ from: 0, until: 1, words: 'All wait.', causes: [] }]),
  SHRUNK,
  record(
    [
      tick(100, 'ann', {
        effects: [send('cem', 'yes')],
        states: { ann: member('leader', 2), cem: member('follower', 1) },
      }),
      deliver(200, 'ann', 'cem', 'yes', { effects: [{ save: 1 }] }),
      { ms: 300, e: 'durable', node: 'cem', states: { cem: member('leader', 2) } },
      tick(350, 'cem', { effects: [send('ann', 'append')] }),
      deliver(400, 'cem', 'ann', 'append'),
      { ms: 500, e: 'deadline', node: 'cem', description: 'misses its deadline' },
    ],
    FORMATTERS,
  ),
);

describe('the viewer', () => {
  it('shows a failed run', async () => {
    const page = await openRun(FAILED, ELECTION);
    await expect(page.outline('#page > *')).toMatchFileSnapshot('golden/failed.txt');
  });

  it('explains a failure with its shrunk run', async () => {
    const page = await Page.open(BOTH_RUNS);
    await expect(
      page.outline('.headline, .details, .sequence, .states.focused > details'),
    ).toMatchFileSnapshot('golden/shrunk.txt');
    await page.click('.command button');
    expect(page.clipboard).toBe(SHRUNK.replay);
  });

  it('shows a passing run at the event that the URL names', async () => {
    const page = await openRun(
      {
        ...PASSED,
        checklist: [{ status: 'held', title: 'safety', text: '3 checks' }],
        injected: '1 crash, 1 pause',
        clients: ['9 served', '1 refused'],
        findings: [{ text: 'bob lost its disk', remedy: 'Replace it.' }, { text: 'ann is slow' }],
      },
      ELECTION,
      '#event=6',
    );
    await expect(page.outline('.headline, .details, .states')).toMatchFileSnapshot('golden/passed.txt');
    expect(page.all('.sequence, .violation, .overview .end')).toEqual([]);
    expect(await page.press('ArrowUp')).toBe(false);
    expect(await page.press('ArrowDown')).toBe(false);
  });

  it.each([
    ['a remark', { ...PASSED, findings: [{ text: 'ann is slow', atMicros: ELECTION_AT_6 }] }],
    [
      'an outage',
      { ...PASSED, clients: [`1 outage, from ${moment(ELECTION_AT_6)}, at host:80, app.js:10:12`] },
    ],
    [
      'a clue',
      failedAt([stepAt(15, 'cem')], {
        evidence: [{ label: 'history', lines: [`${moment(ELECTION_AT_6)} bob votes`] }],
      }),
    ],
  ])('leads from the time of %s to its event', async (_, run) => {
    const page = await openRun(run, ELECTION);
    expect(page.texts('.peak')).toEqual([moment(ELECTION_AT_6)]);
    await page.click('.peak');
    expect(page.selected).toBe(6);
  });

  it('shows the details of a long story on request', async () => {
    const line = (event: number, text: string) => ({ event, at: event, isFault: true, nodes: [], text });
    const story = { lines: [line(2, 'cut'), line(9, 'crash')], omitted: [line(5, 'end of: cut')] };
    const page = await openRun(PASSED, { ...ELECTION, head: { ...ELECTION.head, story } });
    expect(page.texts('.run-story li span')).toEqual(['cut', 'crash']);
    await page.fire('.run-story input', 'change');
    expect(page.texts('.run-story li span')).toEqual(['cut', 'end of: cut', 'crash']);
  });

  it.each([
    ['', 'This report contains no run.'],
    ['<script type="text/plain" data-run="found">00000</script>', 'This report cannot be shown: '],
  ])('reports missing or damaged data: %s', async (data, message) => {
    const page = await Page.open(`<main id="page"></main>${data}`);
    expect(page.find('#page').textContent).toContain(message);
  });

  it.each([
    ['cem', 'receives no', ['A similar run that passes has this step instead: 0:00.900000 cem receives no']],
    [
      null,
      'FAULT crash cem',
      ['A similar run that passes has this step instead: 0:00.900000  fault: crash cem'],
    ],
    ['bob', 'receives no', ['A similar run that passes does not have this step at this time.']],
    ['cem', 'receives yes', []],
  ])('compares a step with a passing run in which %s %s', async (node, words, expected) => {
    const event = {
      n: 2,
      at: 900_000,
      node: 'cem',
      concerns: [],
      weight: 'turn',
      words: 'receives yes',
    } as const;
    const page = await openRun(
      { ...failedAt([stepAt(2, 'cem')]), nearestPass: { event, instead: { ...event, node, words } } },
      record([tick(1), tick(2, 'cem')]),
    );
    expect(page.texts('.instead')).toEqual(expected);
    expect(page.texts('.violation .instead')).toEqual(expected);
  });
});

describe('the texts of a run', () => {
  const logs = (node: string, ...lines: string[]) =>
    tick(1, node, { effects: lines.map((note) => ({ note })) });
  const LOGGING = record([logs('ann', 'one', '<b>two'), tick(1), logs('bob', 'three')], { logLine: String });

  it('has the logs of all nodes in one pane, which follows the selected event', async () => {
    const page = await openRun(PASSED, LOGGING, '#event=2');
    expect(page.texts('.logs li b')).toEqual(['ann', 'ann', 'bob']);
    expect(page.texts('.logs .current span')).toEqual(['<b>two']);
    await page.click('.logs button', 'three');
    expect(page.selected).toBe(3);
    expect(page.texts('.logs .current span')).toEqual(['three']);
  });

  it('sets words between backticks as code', async () => {
    const page = await openRun(failedAt([stepAt(1, 'ann')], { sentence: 'It needs `init`.' }), LOGGING);
    expect(page.texts('.headline .sentence')).toEqual(['It needs init.']);
    expect(page.texts('.headline .sentence code')).toEqual(['init']);
  });
});

describe('the selection', () => {
  it('follows the keyboard, and stays if there is no event in that direction', async () => {
    const page = await openRun(FAILED, ELECTION);
    const moves = [
      ['ArrowRight', 15],
      [']', 15],
      ['ArrowDown', 15],
      ['c', 14],
      ['c', 13],
      [']', 15],
      ['p', 13],
      ['[', 8],
      ['e', 8],
      ['ArrowLeft', 7],
      ['ArrowDown', 9],
      ['ArrowUp', 7],
      ['Home', 1],
      ['[', 1],
      ['n', 5],
      ['e', 6],
      ['e', 7],
      ['n', 7],
      ['ArrowRight', 8],
      ['End', 15],
    ] as const;
    for (const [key, event] of moves) {
      expect(await page.press(key), key).toBe(true);
      expect(page.selected, key).toEqual(event);
      expect(page.location.hash, key).toBe(`#event=${event}`);
    }
    for (const modifier of ['ctrlKey', 'metaKey', 'altKey'])
      expect(await page.press('Home', { [modifier]: true })).toBe(false);
    expect(await page.press('x')).toBe(false);
    expect(page.selected).toBe(15);
  });

  it('follows buttons and links', async () => {
    const page = await openRun(FAILED, ELECTION);
    for (const [selector, text, event] of [
      ['[aria-label="Previous event"]', '', 14],
      ['.event-link', 'tick', 13],
      ['[aria-label="Next event"]', '', 14],
      ['.fault-labels button', 'crash', 9],
      ['.fault-list button', 'pause', 11],
      ['.lane-marks button', '', 13],
      ['.sequence button', 'vote from ann', 6],
    ] as const) {
      await page.click(selector, text);
      expect(page.selected, selector).toBe(event);
    }
  });

  it('follows the URL if it names an event', async () => {
    const page = await openRun(PASSED, ELECTION, '#event=3');
    for (const [event, disabled] of [
      [1, '←'],
      [15, '→'],
    ]) {
      await page.navigate(`#event=${event}`);
      expect(page.selected).toBe(event);
      expect(page.texts('.details [disabled]')).toEqual([disabled]);
    }
  });

  it('says so if the URL names an event that the run lacks', async () => {
    const page = await openRun(PASSED, ELECTION, '#event=16');
    expect(page.texts('[role=alert]')).toEqual(['This run has no event "16".']);
  });

  it('is in one run at a time, the shrunk one first', async () => {
    const page = await Page.open(BOTH_RUNS);
    const shown = (): object => ({
      chosen: page.texts('.choice [aria-pressed=true]').join(),
      steps: page.all('.diagram li').length,
      waits: page.all('.waits').length,
    });
    expect(shown()).toEqual({ chosen: 'Shrunk run: 1 planned fault', steps: 3, waits: 0 });
    await page.click('.choice button', 'Original');
    expect(shown()).toEqual({ chosen: 'Original run: 2 planned faults', steps: 6, waits: 1 });
    expect(page.location.hash).toBe('#run=found&event=15');
  });

  it('has the command that stops at it in a debugger, unless it is a fault', async () => {
    const page = await openRun({ ...FAILED, debug: 'lockstep replay t --break' }, ELECTION, '#event=6');
    await page.click('.details .command button');
    expect(page.clipboard).toBe('lockstep replay t --break 6');
    await page.navigate('#event=9');
    expect(page.all('.details .command')).toEqual([]);
  });

  it('starts a passing run at the first fault after which a member is up', async () => {
    const crash = (ms: number) => ({ ms, e: 'fault', fault: { kind: 'crash', node: 'bob' } });
    const page = await openRun(
      PASSED,
      record([crash(0), { ms: 0, e: 'start', node: 'ann', states: { ann: 1 } }, crash(5), tick(9)]),
    );
    expect(page.selected).toBe(3);
  });
});

describe('the list of events', () => {
  const enter = async (page: Page, label: string, value: string): Promise<string[]> => {
    const field = Object.assign(page.find(`.filters [aria-label="${label}"]`), { value });
    await page.fire(field, field.tagName === 'SELECT' ? 'change' : 'input');
    return page.all('.rows p').map(({ id }) => id.replace('event-', ''));
  };

  it('is narrowed by each filter, all of which the URL holds', async () => {
    const page = await openRun(PASSED, ELECTION, '#event=1');
    expect(await enter(page, 'Search events', 'BOB  yes')).toEqual(['6', '7', '14', '15']);
    expect(await enter(page, 'Node', 'bob')).toEqual(['6', '14']);
    expect(await enter(page, 'From time', '0:00.5')).toEqual(['14']);
    expect(await enter(page, 'Event', 'timer')).toEqual([]);
    expect(page.location.hash).toBe('#event=1&node=bob&kind=timer&from=0%3A00.5&words=BOB++yes');
  });

  it('says that a time which it cannot read is ignored', async () => {
    const page = await openRun(PASSED, ELECTION, '#event=1');
    const all = await enter(page, 'From time', '');
    expect(await enter(page, 'From time', 'abc')).toEqual(all);
    expect(page.texts('.filters .problem')).toEqual([expect.stringContaining('"abc" is ignored')]);
  });

  it('cycles through the listed events, while the shortcuts are off until Escape', async () => {
    const page = await openRun(PASSED, ELECTION, '#event=8');
    await page.press('/');
    await enter(page, 'Search events', 'bob yes');
    for (const [event, position] of [
      [14, '3 of 4 events'],
      [15, '4 of 4 events'],
      [6, '1 of 4 events'],
    ]) {
      await page.press('Enter');
      expect(page.selected).toBe(event);
      expect(page.texts('output')).toEqual([position]);
    }
    for (const event of [15, 14, 7]) {
      await page.press('Enter', { shiftKey: true });
      expect(page.selected).toEqual(event);
    }
    expect(await page.press('Home')).toBe(false);
    await page.press('Escape');
    expect(await page.press('Home')).toBe(true);
  });

  it('shows the fields of the selected message', async () => {
    const ask = (ms: number, message: object) => ({ ...deliver(ms, 'ann', 'bob', 'ask'), message });
    const messages = [ask(1, { kind: 'ask', term: 4, why: 'late' }), ask(2, { kind: 'ask', term: 5 })];
    const page = await openRun(PASSED, record(messages), '#event=2');
    expect(page.texts('.fields li')).toEqual(['kind ask', 'term 5']);
  });
});
