import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ComparisonDocument } from '../../../reports/json/comparison-document.ts';
import { QUEUE_SYSTEM } from '../../testing/queue-system.ts';

const LAUNCHER = fileURLToPath(new URL('../../launch.mjs', import.meta.url));
const MARKUP = '<img src=x onerror=alert(1)>';
const OPTIONS = [
  '--vary',
  'delay=1s..4s:1s',
  '--vary',
  `label=plain,${MARKUP}`,
  '--objective',
  'waitMs.max=2.5s',
];

let directory: string;
let browser: Browser;
let compared: ComparisonDocument;

function compare(...options: string[]): ComparisonDocument {
  const argv = [
    LAUNCHER,
    'sim',
    '--system',
    './queue.ts',
    '--seeds',
    '1..3',
    '--json',
    ...OPTIONS,
    ...options,
  ];
  return JSON.parse(
    spawnSync(process.execPath, argv, { cwd: directory, encoding: 'utf8' }).stdout,
  ) as ComparisonDocument;
}

async function open(width = 1200): Promise<Page> {
  const page = await browser.newPage({ viewport: { width, height: 800 } });
  await page.goto(pathToFileURL(join(directory, compared.page ?? '')).href);
  return page;
}

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'lockstep-comparison-'));
  writeFileSync(join(directory, 'queue.ts'), QUEUE_SYSTEM);
  compared = compare('--report', '--jobs', '2');
  browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
}, 120_000);
afterAll(async () => {
  await browser.close();
  rmSync(directory, { recursive: true, force: true });
});

it('a comparison has the same runs in one thread as in two', { timeout: 120_000 }, () => {
  expect(compare('--jobs', '1').rows.map(({ hash }) => hash)).toEqual(compared.rows.map(({ hash }) => hash));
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

  it('opens the failed run of a value from the table', async () => {
    const page = await open();
    await page.locator('table a.violated').last().click();
    expect(await page.locator('.difference').textContent()).toMatch(/at most 2\.5 s.*4(\.\d+)? s/);
    expect(await page.locator('.headline').innerText()).toContain('--set delay=4s');
  });

  it('leads by keyboard from a point to the run that has its value', async () => {
    const page = await open();
    await page.locator('figure a').first().press('Enter');
    const { seed } = compared.rows[0]?.worst[0] ?? {};
    expect(await page.locator(':target').innerText()).toContain(`--seed ${seed} `);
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
