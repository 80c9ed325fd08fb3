import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, it } from 'vitest';
import type { ComparisonDocument } from '../../../reports/json/comparison-document.ts';
import { useBrowser } from '../../testing/browser.ts';
import { QUEUE_SYSTEM } from '../../testing/queue-system.ts';

const MARKUP = '<img src=x onerror=alert(1)>';
const OPTIONS = [
  '--vary',
  'delay=1s..4s:1s',
  '--vary',
  `label=plain,${MARKUP}`,
  '--objective',
  'waitMs.max=2.5s',
];

const { printed, openedFile } = useBrowser({ 'queue.ts': QUEUE_SYSTEM });
let compared: ComparisonDocument;

async function compare(...options: string[]): Promise<ComparisonDocument> {
  const argv = ['--system', './queue.ts', '--seeds', '1..3', '--json', ...OPTIONS, ...options];
  return JSON.parse(await printed(argv)) as ComparisonDocument;
}

async function open(width = 1200): Promise<Page> {
  const page = await openedFile(compared.page ?? '');
  await page.setViewportSize({ width, height: 800 });
  return page;
}

beforeAll(async () => {
  compared = await compare('--report', '--jobs', '2');
});

it('a comparison has the same runs in one thread as in two', async () => {
  const { rows } = await compare('--jobs', '1');
  expect(rows.map(({ hash }) => hash)).toEqual(compared.rows.map(({ hash }) => hash));
});

describe('the page of a comparison in a browser', { timeout: 60_000 }, () => {
  it("draws exactly the values that miss the objective above the objective's line", async () => {
    const chart = (await open()).locator('figure').first();
    const line = (await chart.locator('line.limit').boundingBox())?.y ?? NaN;
    const boxes = await Promise.all((await chart.locator('circle').all()).map((dot) => dot.boundingBox()));
    const areAbove = boxes.map((box) => box !== null && box.y + box.height / 2 < line);
    expect(areAbove).toEqual(compared.rows.map(({ verdict }) => verdict === 'missed'));
    expect(areAbove).toContain(true);
  });

  it('shows a value with markup as text', async () => {
    const page = await open();
    expect(await page.locator('img').count()).toBe(0);
    expect(await page.locator('table').textContent()).toContain(MARKUP);
  });

  it('fits a phone', async () => {
    const page = await open(390);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390);
  });
});
