import type { Locator, Page } from 'playwright-core';
import { parse } from 'shell-quote';
import { expect, it } from 'vitest';
import { microsIn } from '../../../reports/page/event-filter.ts';
import { duration } from '../../../sim/format/text/number-format.ts';
import { useBrowser } from '../../testing/browser.ts';
import { FAULTS, MARKUP_SYSTEM } from '../../testing/page-inputs.ts';
import { QUEUE_SYSTEM } from '../../testing/queue-system.ts';

const { opened } = useBrowser({
  'faults.yaml': FAULTS,
  'markup.ts': MARKUP_SYSTEM,
  'queue.ts': QUEUE_SYSTEM,
});

/** By the label of a measure: what the event at its end does. */
const ENDS: Readonly<Record<string, RegExp>> = {
  write: /returns|responds/,
  'status convergence': /online|offline/,
  'checked convergence': /online|offline/,
  join: /join/,
};

/** The measures whose values are not the time from their start to their end. */
const PARTS = /with majority|leaderless warning/;

/** Returns the links that a selector finds, of which there must be some. It unfolds all lists first. */
async function linksIn(page: Page, selector: string): Promise<Locator[]> {
  await page.evaluate("document.querySelectorAll('details').forEach((each) => { each.open = true; })");
  const links = await page.locator(selector).all();
  expect(links.length, selector).toBeGreaterThan(0);
  return links;
}

const selectedTime = (page: Page): Promise<string> => page.locator('.details header time').innerText();

/** Runs the command of the entry that a link has led to, and returns the seed and the longest times of its report. */
async function runOfTarget(page: Page): Promise<string> {
  const [, options = ''] = (await page.locator(':target code').innerText()).split(/ (?=--seed )/);
  const run = await opened(parse(options).map(String));
  return [
    await run.locator('h1').innerText(),
    ...(await run.locator('.peaks button').allTextContents()),
  ].join('; ');
}

it("leads from each of a run's figures to the events at which it begins and ends", async () => {
  const page = await opened(['--seed', '42', '--report']);
  const checked: string[] = [];
  for (const link of await linksIn(page, '.peaks button, .checklist button')) {
    const figure = (await link.getAttribute('title')) ?? '';
    const [label = '', value = ''] = figure.split(/: (?:at least )?/);
    await link.dispatchEvent('click');
    const caption = page.locator('.measured');
    await expect.poll(() => caption.locator('b').innerText()).toBe(figure);
    const [end = '', start] = (await caption.locator('time, button').allInnerTexts()).toReversed();
    if (start !== undefined && !PARTS.test(label))
      expect(duration(Math.round(((microsIn(end) ?? NaN) - (microsIn(start) ?? NaN)) / 1000)), label).toBe(
        value,
      );
    if ((await caption.innerText()).includes('No event marks its end')) continue;
    expect(await selectedTime(page), label).toBe(end);
    if (label in ENDS) {
      expect((await page.locator('.details :is(.what, .did)').allInnerTexts()).join(), label).toMatch(
        ENDS[label],
      );
      checked.push(label);
    }
    await caption.locator('button').first().dispatchEvent('click');
    await expect.poll(() => selectedTime(page)).toBe(await caption.locator('button').first().innerText());
  }
  expect(new Set(checked)).toEqual(new Set(Object.keys(ENDS)));
});

it("leads from each time in a run's texts to that time", async () => {
  const page = await opened(['--scenario', 'faults.yaml', '--seed', '1', '--report']);
  for (const link of await linksIn(
    page,
    '.run-story button, .fault-list button, .context li .peak:not([title]):first-child',
  )) {
    const [time = ''] = /^[\d:.]+/.exec((await link.textContent()) ?? '') ?? [];
    await link.dispatchEvent('click');
    await expect
      .poll(async () => microsIn(await selectedTime(page)))
      .toBeCloseTo(microsIn(time) ?? NaN, -3.31);
  }
});

it("leads from each of a campaign's 20 or more failures to the run of its seed, by keyboard at 400 px", async () => {
  const page = await opened(['--system', './markup.ts', '--seeds', '1..30', '--report', '--jobs', '1']);
  const failures = Number(/(\d+) failures/.exec(await page.locator('h1').innerText())?.[1]);
  expect(failures).toBeGreaterThanOrEqual(20);
  await page.setViewportSize({ width: 400, height: 800 });
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(400);
  const card = await page.locator('article').innerText();
  const seeds = await page.locator('.links :is(a, summary)').allInnerTexts();
  expect(new Set(seeds).size).toBe(failures);
  for (const command of await page.locator('.links details').allTextContents())
    expect(command).toMatch(/^seed (\d+).* --seed \1 /);
  for (const link of await linksIn(page, 'a')) {
    const text = (await link.getAttribute('title')) ?? (await link.innerText());
    const [seed] = /\d+/.exec(text) ?? [];
    await link.press('Enter');
    await page.locator('.details').waitFor();
    expect(await page.locator('.about').innerText(), text).toMatch(new RegExp(`seed ${seed}\\b`));
    expect(card).toContain(await page.locator('h1').innerText());
    const isShrunk = /shrunk/i.test(
      (await page.locator('.about [aria-pressed=true]').allInnerTexts()).join(),
    );
    expect(isShrunk, text).toBe(/shrunk/i.test(text));
    expect(await page.locator('img').count()).toBe(0);
    await page.goBack();
  }
});

it('leads from each maximum of a passing campaign to a command whose run has that value', async () => {
  const page = await opened(['--scenario', 'faults.yaml', '--seeds', '1..3', '--report', '--jobs', '1']);
  const runs = new Map<string, string>();
  for (const link of await linksIn(page, 'a')) {
    const seed = await link.innerText();
    await link.click();
    const [title = '', values = ''] = (await page.locator(':target').innerText()).split(/(?<=^\w+ \d+): |\n/);
    expect(title.toLowerCase()).toBe(seed);
    const times = values.split('; ').filter((value) => /[1-9][\d.]* m?s$/.test(value));
    const line = await link.locator('..').innerText();
    expect(
      times.some((time) => line.includes(time.replace(/.*: /, ''))),
      line,
    ).toBe(true);
    if (!runs.has(seed)) runs.set(seed, (await runOfTarget(page)).replaceAll('at least ', ''));
    expect(runs.get(seed)?.split('; ')).toEqual(expect.arrayContaining([`faults, ${seed}`, ...times]));
  }
});

it('leads from each figure of a comparison to a run that has it, and from each miss to its seed', async () => {
  const options = [
    '--vary',
    'delay=2s,3s',
    '--objective',
    'waitMs.max=2.5s',
    '--seeds',
    '1..3',
    '--jobs',
    '1',
  ];
  const page = await opened(['--system', './queue.ts', ...options, '--report']);
  const runs = new Map<string, string>();
  for (const link of await linksIn(page, 'a[href^="#"]')) {
    const figure = ((await link.textContent()) ?? '').replace(/.*: /, '');
    await link.press('Enter');
    const entry = await page.locator(':target').innerText();
    expect(entry).toContain(figure);
    if (!runs.has(entry)) runs.set(entry, await runOfTarget(page));
    expect(runs.get(entry)).toContain(`${/seed \d+/.exec(entry)?.[0]};`);
    if (figure.endsWith(' s')) expect(runs.get(entry)).toContain(`wait: ${figure}`);
  }
  const [seed = 'missing'] = /seed \d+/.exec(await page.locator('article h3').innerText()) ?? [];
  for (const link of await linksIn(page, 'a:not([href^="#"])')) {
    await link.click();
    expect(await page.locator('.difference').textContent()).toMatch(/at most 2\.5 s.*3(\.\d+)? s/);
    expect(await page.locator('.headline').innerText()).toMatch(
      new RegExp(`${seed}\\b.*--set delay=3s`, 's'),
    );
    await page.goBack();
  }
});
