import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

const LAUNCHER = fileURLToPath(new URL('../../launch.mjs', import.meta.url));

/**
 * Markup, the end of a script element, and a line separator that older JavaScript did not allow in strings.
 */
const HOSTILE = `</script><img src=x onerror="document.title='run'">\u2028`;

/** A system whose names and values are markup; its property is violated by the second message. */
const MODULE = `
import { always, defineSystem } from 'lockstep';
const markup = ${JSON.stringify(HOSTILE)};
const member = {
  timers: [],
  start: () => ({ heard: [] }),
  step(state, input, now, out) {
    if (input.kind === 'request') out.send(1, markup + input.body);
    return input.kind === 'receive' ? { heard: [...state.heard, input.message] } : state;
  },
};
export default defineSystem({
  nodes: { [markup]: member, ['long'.repeat(60)]: member },
  requests: { [markup]: ['one', 'two', 'three'] },
  faults: [],
  properties: [
    always('nobody hears twice', (world) =>
      (world.state('long'.repeat(60))?.heard.length ?? 0) < 2 || { seen: markup }),
  ],
});
`;

const FAULTS = `
name: faults
summary: an isolation and a crash
system: controllers
cluster: { nodes: 3 }
duration: 20s
faults:
  - { at: 4s, isolate: ctrl1, for: 3s }
  - { at: 9s, crash: ctrl2, for: 2s }
`;

/** Presses a key as soon as the page has its headline, before it is painted. */
const PRESS_HOME_AT_ONCE = `
new MutationObserver((changes, observer) => {
  if (document.querySelector('h1') === null) return;
  observer.disconnect();
  dispatchEvent(new KeyboardEvent('keydown', { key: 'Home' }));
}).observe(document, { childList: true, subtree: true });
`;

let directory: string;
let browser: Browser;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'lockstep-page-'));
  browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
});
afterAll(async () => {
  await browser.close();
  rmSync(directory, { recursive: true, force: true });
});

/** What the command prints. */
function printed(argv: readonly string[]): Promise<string> {
  return new Promise<string>((resolve, reject) => {
    const child = spawn(process.execPath, [LAUNCHER, 'sim', ...argv], { cwd: directory });
    let text = '';
    child.stdout.on('data', (piece: Buffer) => (text += piece.toString()));
    child.on('error', reject);
    child.on('close', () => {
      resolve(text);
    });
  });
}

interface Opened {
  readonly page: Page;
  readonly requests: string[];
  readonly errors: string[];
}

async function openedFile(path: string): Promise<Opened> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  const requests: string[] = [];
  const errors: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  page.on('pageerror', (error) => errors.push(error.message));
  const url = pathToFileURL(join(directory, path)).href;
  await page.goto(url);
  await page.locator('h1').waitFor();
  expect(requests).toEqual([url]);
  return { page, requests, errors };
}

/** Runs the command, and opens the HTML report that its output names before the replay command. */
async function opened(argv: readonly string[]): Promise<Opened> {
  const [, path = 'missing'] = /^ {2}html {7}(.*)\n {2}replay /m.exec(await printed(argv)) ?? [];
  return openedFile(path);
}

const event = async (page: Page): Promise<number> => {
  const title = await page.locator('.details h2').innerText();
  return Number(/^Event ([\d,]+)/.exec(title)?.[1]?.replaceAll(',', ''));
};

describe('the HTML report of a run in a browser', () => {
  it("tells a failover as a story, whose lines select their events, and marks it in the balancer's lane", async () => {
    const { page, errors } = await opened(['--scenario', 'ordinary-failover', '--seed', '2', '--report']);
    const line = page.locator('.run-story button', { hasText: /marked ctrl\d up/ }).last();
    const [, server] = /marked (ctrl\d) up/.exec(await line.innerText()) ?? [];
    await line.click();
    expect(await page.locator('.details .did').innerText()).toContain(`marks ${server} up`);
    expect(
      await page.locator(`[title*="marked ${server} up"], [aria-label*="marked ${server} up"]`).count(),
    ).toBeGreaterThan(0);
    expect(errors).toEqual([]);
  });

  it('lets the reader of a passing run step, search, follow causes, and keep the selection in the URL', async () => {
    const { page, requests, errors } = await opened(['--seed', '42', '--duration', '5s', '--report']);
    expect(await page.locator('.about').innerText()).toContain('Passed');
    await page.keyboard.press('Home');
    await page.keyboard.press('ArrowRight');
    expect(await event(page)).toBe(2);
    await page.keyboard.press('/');
    await page.keyboard.type('becomes leader');
    await page.keyboard.press('Enter');
    expect(await page.locator('.details .did').innerText()).toContain('becomes leader');
    const leads = await event(page);
    await page.keyboard.press('Escape');
    await page.keyboard.press('c');
    expect(await event(page)).toBeLessThan(leads);
    expect(page.url()).toContain(`#event=${await event(page)}`);
    await page.reload();
    await page.locator('h1').waitFor();
    expect(await event(page)).toBeLessThan(leads);
    expect(requests).toHaveLength(2);
    expect(errors).toEqual([]);
    await page.addInitScript(PRESS_HOME_AT_ONCE);
    await page.reload();
    await page.locator('h1').waitFor();
    expect(await event(page)).toBe(1);
  });

  it.each([1280, 400])('filters by keyboard, and keeps the details in view, at %i px', async (width) => {
    writeFileSync(join(directory, 'faults.yaml'), FAULTS);
    const { page, errors } = await opened(['--scenario', 'faults.yaml', '--seed', '1', '--report']);
    await page.setViewportSize({ width, height: 800 });
    await page.keyboard.press('/');
    for (const choice of ['ctrl2', 'deliver', 'heartbeat']) {
      await page.keyboard.press('Tab');
      await page.keyboard.type(choice);
    }
    await page.keyboard.press('Shift+Tab');
    await page.locator('.rows').press('End');
    expect(new Set(await page.locator('.rows b').allInnerTexts())).toEqual(new Set(['ctrl2']));
    expect(await page.locator('.fields').innerText()).toMatch(/kind\s+heartbeat/);
    for (const part of ['canvas', '.rows [aria-selected=true]', '.details h2']) {
      const { y = NaN, height = NaN } = (await page.locator(part).boundingBox()) ?? {};
      expect(y >= 0 && y + height <= 800, `${part} is at ${y}`).toBe(true);
    }
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
    expect(errors).toEqual([]);
  });

  it('leads from a figure to its event, from where Back returns to the earlier zoom', async () => {
    writeFileSync(join(directory, 'faults.yaml'), FAULTS);
    const { page, errors } = await opened(['--scenario', 'faults.yaml', '--seed', '1', '--report']);
    await page.keyboard.press('+');
    await page.waitForURL(/zoom=/);
    const shown = async (): Promise<object> => [await event(page), await page.locator('.axis').innerText()];
    const before = await shown();
    await page.locator('.checklist li', { hasText: 'status' }).locator('.peak').click();
    expect(await page.locator('.details').innerText()).toMatch(/online|offline/);
    expect(await shown()).not.toEqual(before);
    // The timeline follows the event, and the URL gets its zoom a moment later.
    await page.waitForTimeout(500);
    await page.evaluate('history.back()');
    await expect.poll(shown).toEqual(before);
    await page.reload();
    await page.locator('.details h2').waitFor();
    await expect.poll(shown).toEqual(before);
    expect(errors).toEqual([]);
  });

  it('starts a passing run with its checklist and a timeline whose faults have labels', async () => {
    writeFileSync(join(directory, 'faults.yaml'), FAULTS);
    const { page, errors } = await opened(['--scenario', 'faults.yaml', '--seed', '1', '--report']);
    expect(await page.locator('.checklist li').first().innerText()).toMatch(
      /✓\s+single leader\s+\d+ leaders? elected/,
    );
    expect(await page.locator('.facts').first().innerText()).toContain('1 isolation, 1 crash');
    const top = async (selector: string): Promise<number> =>
      (await page.locator(selector).boundingBox())?.y ?? NaN;
    expect(await top('canvas')).toBeLessThan(400);
    const labels = page.locator('.fault-labels button');
    expect(await labels.allInnerTexts()).toEqual(['isolation', 'crash']);
    await labels.last().click();
    expect(await page.locator('.details .what').innerText()).toContain('crash ctrl2');
    await page.setViewportSize({ width: 390, height: 800 });
    await expect.poll(() => page.evaluate<number>('document.documentElement.scrollWidth')).toBe(390);
    expect(errors).toEqual([]);
  });

  it('explains a known bug of the controller cluster by its smallest run', async () => {
    const bug = ['--mutant', 'vote-twice-same-term'];
    const search = '--seeds 1..60 --until-failure --properties vote-sound --no-shrink --jobs 1 --json';
    const { failures } = JSON.parse(await printed([...bug, ...search.split(' ')])) as {
      failures: { seed: number }[];
    };
    const { page, errors } = await opened([
      ...bug,
      '--seed',
      String(failures[0]?.seed),
      '--shrink-for',
      '20s',
    ]);
    expect(await page.locator('h1').innerText()).toMatch(/^ctrl\d votes twice in term \d+\.$/);
    // No term had two leaders, so the page must not cross out that promise.
    expect(await page.locator('.about').innerText()).toMatch(/^✗ Violated\svote-sound\s/);
    const steps = page.locator('.diagram li');
    expect(await steps.count()).toBeLessThanOrEqual(14);
    expect(await steps.last().innerText()).toContain('sends vote granted');
    expect(await page.locator('.comparison').innerText()).toContain('when it sent this');
    // What the event changed, beside what it was before.
    expect(await page.locator('.comparison del').allInnerTexts()).toContain('candidate');
    expect(await page.locator('.details .command').innerText()).toMatch(
      /\/shrunk\/trace\.jsonl --mutant \S+ --break \d+/,
    );
    expect(await steps.last().locator('.field-changes').innerText()).toMatch(/voted for: ctrl\d → ctrl\d/);
    expect(await page.locator('.choice [aria-pressed=true]').innerText()).toContain('Shrunk run');
    const last = await event(page);
    await page.keyboard.press('ArrowUp');
    expect(await event(page)).toBeLessThan(last);
    await page.getByRole('button', { name: 'Original run' }).click();
    expect(page.url()).toContain('#run=found&event=');
    expect(errors).toEqual([]);
  });

  it('lets the reader of a failure filter its events and follow a source line, by keyboard at 400 px', async () => {
    writeFileSync(join(directory, 'markup.ts'), MODULE);
    const { page, errors } = await opened(['--system', './markup.ts', '--seed', '1', '--no-shrink']);
    await page.setViewportSize({ width: 400, height: 800 });
    await page.keyboard.press('/');
    await page.keyboard.type('starts');
    await page.keyboard.press('Enter');
    expect(await page.locator('.events output').innerText()).toBe('1 of 2 events');
    expect(await page.locator('.diagram time').first().isVisible()).toBe(true);
    const line = page.locator('.evidence li', { hasText: 'markup.ts:' }).first().locator('button');
    await line.press('Enter');
    expect(await page.locator('.details header time').innerText()).toBe(await line.innerText());
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(400);
    expect(errors).toEqual([]);
  });

  it('shows names and values of a user’s system as text, whatever they are', async () => {
    writeFileSync(join(directory, 'markup.ts'), MODULE);
    const { page, errors } = await opened(['--system', './markup.ts', '--seed', '1', '--no-shrink']);
    expect(await page.locator('h1').innerText()).toContain('<img src=x');
    expect(await page.locator('.states .tree').innerText()).toContain('<img src=x');
    expect(await page.locator('img').count()).toBe(0);
    expect(await page.title()).not.toBe('run');
    const width = await page.evaluate<number>('document.documentElement.scrollWidth');
    expect(width).toBeLessThanOrEqual(1280);
    expect(errors).toEqual([]);
  });

  it('shows a campaign, and leads from there to the runs that failed, by keyboard at 400 px', async () => {
    writeFileSync(join(directory, 'markup.ts'), MODULE);
    const output = await printed(['--system', './markup.ts', '--seeds', '1..3', '--report', '--no-shrink']);
    const [, path = 'missing'] = /^ {2}html {7}(.*1\.\.3\.html)$/m.exec(output) ?? [];
    const { page, errors } = await openedFile(path);
    expect(await page.locator('h1').innerText()).toContain('3 runs (seeds 1..3), 3 failures');
    await page.setViewportSize({ width: 400, height: 800 });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(400);
    await page.getByRole('link', { name: 'seed 2' }).press('Enter');
    await page.locator('.details').waitFor();
    expect(await page.locator('.about').innerText()).toContain('seed 2');
    const last = await event(page);
    await page.keyboard.press('c');
    expect(await event(page)).toBeLessThan(last);
    expect(await page.locator('img').count()).toBe(0);
    expect(errors).toEqual([]);
  });
});
