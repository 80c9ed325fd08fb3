import { describe, expect, it } from 'vitest';
import type { FaultSpan } from '../page-data.ts';
import { pageFile, withWaits } from '../page-file.ts';
import { ELECTION, FORMATTERS, PASSED, failedAt, stepAt, record, tick } from '../testing/scripted-run.ts';
import { Page, openRun } from './testing/open-page.ts';

const WHOLE = [-10, 1020];

/** Reads the visible part of a run of one second from the overview, in milliseconds. */
function visible(page: Page): number[] {
  const { left, width } = page.find('.overview .window').style;
  return [parseFloat(left), parseFloat(left) + parseFloat(width)].map((percent) =>
    Math.round(percent * 10.3 - 10),
  );
}

describe('the canvas of the timeline', () => {
  it('shows roles, messages, losses, faults, the violation and the selection', async () => {
    const page = await openRun(failedAt([stepAt(15, 'cem')]), ELECTION, '#event=6');
    expect(page.canvas.scale).toBe(2);
    const whole = page.canvas.shapes;
    await page.navigate('#event=11');
    await page.fire('canvas', 'wheel', { ctrlKey: true, offsetX: 0, deltaY: 300 * Math.log(0.25) });
    await page.fire('canvas', 'wheel', { deltaX: 4 * 620, deltaY: 0 });
    await expect(
      [
        'The whole run, with event 6 selected:',
        ...whole,
        '',
        'From 610 ms, at 4 pixels per ms, with a fault selected:',
        ...page.canvas.shapes,
        page.outline('.axis, .lane-marks, .fault-labels'),
      ].join('\n'),
    ).toMatchFileSnapshot('golden/canvas.txt');
  });

  it('folds the lanes in which nothing happens, until the reader unfolds them', async () => {
    const page = await openRun(PASSED, record([tick(500, 'bob'), tick(1000, 'bob')]));
    const folded = page.find('.lane-names').textContent;
    await page.fire('.fold', 'click');
    const unfolded = page.find('.lane-names').textContent;
    expect({ folded, unfolded }).toEqual({ folded: 'bob2 others', unfolded: 'annbobcem' });
  });

  it('shows event rates instead of thousands of events', async () => {
    const burst = (length: number, ms: number, node: string) =>
      Array.from({ length }, () => ({ ms, e: 'drop', node, from: null }));
    const page = await openRun(
      PASSED,
      record([...burst(2400, 113, 'ann'), ...burst(1200, 593, 'cem'), tick(1000, 'bob')]),
    );
    // A bar is 5.99 ms wide, and the last one is the scale.
    expect(page.canvas.inColour('activity')).toEqual([
      '120,54 6×13',
      '1008,98 6×1',
      '600,142 6×7',
      '0,161 6×13',
    ]);
    expect(page.canvas.inColour('text')).toEqual(['10,171 = 401 k events/s. Zoom in to see messages.']);
    expect(page.canvas.inColour('lost')).toEqual([]);
  });

  it('selects and describes the event near the pointer, except after a drag', async () => {
    const page = await openRun(PASSED, ELECTION);
    const click = async (offsetX: number, offsetY: number, movementX = 0): Promise<number> => {
      await page.fire('canvas', 'pointerdown');
      await page.fire('canvas', 'pointermove', { buttons: 1, movementX });
      await page.fire('canvas', 'click', { offsetX, offsetY });
      return page.selected;
    };
    expect(await click(176, 92)).toBe(6);
    expect(await click(176, 48)).toBe(5);
    expect(await click(900, 92)).toBe(5);
    expect(await click(410, 4)).toBe(5);
    expect({ afterDrag: await click(1010, 70, -5), afterSmallMove: await click(1010, 70, 4) }).toEqual({
      afterDrag: 5,
      afterSmallMove: 15,
    });
    await page.fire('canvas', 'pointermove', { buttons: 0, offsetX: 310, offsetY: 48 });
    expect(page.texts('.hovered')).toEqual(['0:00.300000 ann receives yes from bob']);
    await page.fire('canvas', 'pointerleave');
    expect(page.all('.hovered time')).toEqual([]);
  });
});

describe('the visible window', () => {
  it('zooms around the selected event', async () => {
    const page = await openRun(PASSED, ELECTION, '#event=11');
    const half = [245, 760];
    for (const [key, expected] of [
      ['+', half],
      ['x', half],
      ['-', WHOLE],
      ['-', WHOLE],
      ['=', half],
      ['0', WHOLE],
    ] as const) {
      await page.press(key);
      expect(visible(page), key).toEqual(expected);
    }
    for (const [label, expected] of [
      ['+', half],
      ['−', WHOLE],
      ['+', half],
      ['Whole run', WHOLE],
    ] as const) {
      await page.click('.tools button', label);
      expect(visible(page), label).toEqual(expected);
    }
    await page.press('+', { ctrlKey: true });
    await page.press('+', { metaKey: true });
    await page.fire('input', 'keydown', { key: '+' });
    expect(visible(page)).toEqual(WHOLE);
  });

  it('follows the pointer, the wheel and the selection', async () => {
    const page = await openRun(PASSED, ELECTION, '#event=11');
    for (const [target, type, fields, expected, isPrevented] of [
      ['canvas', 'dblclick', { offsetX: 220 }, [100, 615], false],
      ['canvas', 'pointermove', { buttons: 1, movementX: 40 }, [80, 595], false],
      ['canvas', 'wheel', { deltaX: 100, deltaY: 1 }, [130, 645], true],
      ['canvas', 'wheel', { deltaX: 100, deltaY: -100 }, [130, 645], false],
      ['canvas', 'wheel', { metaKey: true, offsetX: 200, deltaY: 300 * Math.log(0.4) }, [190, 396], true],
      ['.overview', 'pointerdown', { offsetX: 713 }, [600, 806], false],
      ['body', 'keydown', { key: 'Home' }, [-10, 196], true],
    ] as const) {
      expect(await page.fire(target, type, fields), type).toEqual(isPrevented);
      expect(visible(page), type).toEqual(expected);
    }
    expect(page.all('.lane-marks button, .fault-labels button')).toEqual([]);
  });
});

describe('the annotations of the timeline', () => {
  it('give the free places to the longest faults, within the canvas', async () => {
    const faults = [
      ...['a', 'b', 'c', 'd', 'e', 'e'].map(
        (letter, index) => [letter, index < 3 ? 489 : 490, 500 + 2 * index, [0]] as const,
      ),
      ...['f', 'g', 'h'].map((letter) => [letter, 0, 5, [1]] as const),
      ['i', 990, 1000, []] as const,
    ];
    const faultSpans = faults.map(([letter, from, until, nodes], plannedIn): FaultSpan => ({
      plannedIn,
      event: 1,
      from: from * 1000,
      until: until * 1000,
      nodes,
      label: letter.repeat(5),
      description: '',
    }));
    const page = await openRun(PASSED, { ...ELECTION, head: { ...ELECTION.head, faultSpans } });
    expect(
      page
        .all('.fault-labels button')
        .map(({ textContent, style }) => `${textContent} ${style.left} ${style.top}`)
        .sort(),
    ).toEqual([
      'bbbbb 462px 52px',
      'ccccc 462px 28px',
      'ddddd 500px 52px',
      'eeeee 500px 28px',
      'fffff 10px 72px',
      'ggggg 10px 96px',
      'iiiii 963px 116px',
      'iiiii 963px 28px',
      'iiiii 963px 72px',
    ]);
  });

  it('merge marks that would overlap', async () => {
    const times = [...Array<number>(9).fill(103), 105, 1000];
    const page = await openRun(
      PASSED,
      record(
        times.map((ms) => tick(ms, 'ann', { effects: [{ note: 'is alone' }, { note: 'is unmarked' }] })),
        FORMATTERS,
      ),
    );
    expect(page.all('.lane-marks button').map(({ title }) => title)).toEqual([
      `${'0:00.103000 is alone\n'.repeat(8)}and 2 more`,
      '0:01.000000 is alone',
    ]);
    expect(page.all('.fault-list')).toEqual([]);
  });

  it('link a wait to the fault that caused it', async () => {
    const causes = [
      { at: 500_000, words: 'pause' },
      { at: 1, words: 'request' },
    ];
    const page = await Page.open(
      withWaits(pageFile('', PASSED, ELECTION), [
        { from: 500_000, until: 900_000, words: 'All wait.', causes },
      ]),
    );
    expect(page.canvas.inColour('cause-area')).toEqual(['510,28 500×40']);
    expect(page.texts('.waits [disabled]')).toEqual([expect.stringContaining('request')]);
    await page.click('.waits button', 'pause');
    expect(page.selected).toBe(11);
  });

  it('name the event at which the failure rate rises most steeply', async () => {
    const curve = [
      { after: 1, runs: 4, failed: 0 },
      { after: 4, runs: 0, failed: 0 },
      { after: 11, runs: 4, failed: 2 },
      { after: 12, runs: 4, failed: 3 },
      { after: 14, runs: 4, failed: 3 },
    ];
    const page = await openRun({ ...failedAt([stepAt(14, 'cem')]), curve }, ELECTION);
    expect(page.outline('.curve path')).toBe('path[d=M10 39H510V22H610V13.5H810V13.5H810V5]\n');
    expect(page.texts('.curve-words')).toEqual([
      'Reruns with new random choices fail in 50 % of cases if they branch off before event 12, and in 75 % if they branch off after it.',
    ]);
    await page.click('.curve-words button');
    expect(page.selected).toBe(12);
  });

  it('have no chart if every rerun fails', async () => {
    const page = await openRun(
      { ...failedAt([stepAt(2, 'cem')]), curve: [{ after: 1, runs: 4, failed: 4 }] },
      record([tick(1), tick(2)]),
    );
    expect(page.selected).toBe(2);
    expect(page.all('.curve')).toEqual([]);
  });
});
