import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { useBrowser } from '../../testing/browser.ts';
import { FAULTS, MARKUP_SYSTEM } from '../../testing/page-inputs.ts';

/** Presses a key as soon as the page has its headline, before it is painted. */
const PRESS_HOME_AT_ONCE = `
new MutationObserver((changes, observer) => {
  if (document.querySelector('h1') === null) return;
  observer.disconnect();
  dispatchEvent(new KeyboardEvent('keydown', { key: 'Home' }));
}).observe(document, { childList: true, subtree: true });
`;

const { printed, opened } = useBrowser({ 'faults.yaml': FAULTS, 'markup.ts': MARKUP_SYSTEM });

const event = async (page: Page): Promise<number> => {
  const title = await page.locator('.details h2').innerText();
  return Number(/^Event ([\d,]+)/.exec(title)?.[1]?.replaceAll(',', ''));
};

describe('the HTML report of a run in a browser', () => {
  it("tells a failover as a story, whose lines select their events, and marks it in the balancer's lane", async () => {
    const page = await opened(['--scenario', 'ordinary-failover', '--seed', '2', '--report']);
    const line = page.locator('.run-story button', { hasText: /marked ctrl\d up/ }).last();
    const [, server] = /marked (ctrl\d) up/.exec(await line.innerText()) ?? [];
    await line.click();
    expect(await page.locator('.details .did').innerText()).toContain(`marks ${server} up`);
    expect(
      await page.locator(`[title*="marked ${server} up"], [aria-label*="marked ${server} up"]`).count(),
    ).toBeGreaterThan(0);
  });

  it('lets the reader of a passing run step, search, follow causes, and keep the selection in the URL', async () => {
    const page = await opened(['--scenario', 'swarm', '--seed', '42', '--duration', '5s', '--report']);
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
    await page.addInitScript(PRESS_HOME_AT_ONCE);
    await page.reload();
    await page.locator('h1').waitFor();
    expect(await event(page)).toBe(1);
  });

  it.each([1280, 400])('filters by keyboard, and keeps the details in view, at %i px', async (width) => {
    const page = await opened(['--scenario', 'faults.yaml', '--seed', '1', '--report']);
    await page.setViewportSize({ width, height: 800 });
    await page.keyboard.press('/');
    await page.keyboard.type('"receives status heartbeat"');
    for (const choice of ['ctrl2', 'deliver']) {
      await page.keyboard.press('Tab');
      await page.keyboard.type(choice);
    }
    await page.keyboard.press('Shift+Tab');
    await page.locator('.rows').press('End');
    expect(new Set(await page.locator('.rows b').allInnerTexts())).toEqual(new Set(['ctrl2']));
    expect(await page.locator('.fields').innerText()).toMatch(/kind\s+heartbeat/);
    for (const part of [...(width > 900 ? ['canvas'] : []), '.rows [aria-selected=true]', '.details h2']) {
      const { y = NaN, height = NaN } = (await page.locator(part).boundingBox()) ?? {};
      expect(y >= 0 && y + height <= 800, `${part} is at ${y}`).toBe(true);
    }
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
  });

  it('leads from a figure to its event, from where Back returns to the earlier zoom', async () => {
    const page = await opened(['--scenario', 'faults.yaml', '--seed', '1', '--report']);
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
  });

  it('undoes each action with one step of the history, and comes back to the timeline after a reload', async () => {
    const page = await opened(['--scenario', 'faults.yaml', '--seed', '1', '--report']);
    const zoomIn = async (): Promise<void> => {
      const url = page.url();
      await page.getByLabel('Zoom in').click();
      await page.waitForURL((now) => now.href !== url);
    };
    const urls: string[] = [];
    for (const act of [
      () => page.getByLabel('Search events').pressSequentially('heartbeat'),
      () => page.getByLabel('Search events').press('Enter'),
      () => page.getByLabel('Node', { exact: true }).selectOption('ctrl2'),
      () => page.getByLabel('Event', { exact: true }).selectOption('deliver'),
      zoomIn,
      zoomIn,
      () => page.locator('.flight button').first().click(),
    ]) {
      urls.unshift(page.url());
      await act();
    }
    expect(page.url()).toMatch(/zoom=.*node=ctrl2/);
    await page.reload();
    expect((await page.locator('.run').boundingBox())?.y).toBeCloseTo(0, -1);
    for (const url of urls) {
      await page.goBack();
      expect(page.url()).toBe(url);
    }
  });

  it('shows every lane at 400 px, and keeps the focus out of the details', async () => {
    const page = await opened(['--scenario', 'faults.yaml', '--nodes', '7', '--seed', '1', '--report']);
    await page.setViewportSize({ width: 400, height: 800 });
    const hidden = '((box) => box.scrollHeight - box.clientHeight)(document.querySelector(".timeline"))';
    expect(await page.evaluate(hidden)).toBe(0);
    for (let stop = 0; stop < 80; stop += 1) {
      await page.keyboard.press('Tab');
      const focus = page.locator('.panes :focus, .headline :focus');
      if ((await focus.count()) === 0) continue;
      const [own, details] = [await focus.boundingBox(), await page.locator('.details').boundingBox()];
      expect(own?.y, await focus.ariaSnapshot()).toBeLessThan(details?.y ?? NaN);
    }
  });

  it('starts a passing run with its checklist and a timeline whose faults have labels', async () => {
    const page = await opened(['--scenario', 'faults.yaml', '--seed', '1', '--report']);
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
  });

  it('explains a known bug of the controller cluster by its smallest run', async () => {
    const bug = ['--mutant', 'vote-twice-same-term'];
    const search = '--seeds 1..60 --until-failure --properties vote-sound --no-shrink --jobs 1 --json';
    const { failures } = JSON.parse(await printed([...bug, ...search.split(' ')])) as {
      failures: { seed: number }[];
    };
    const page = await opened([...bug, '--seed', String(failures[0]?.seed), '--shrink-for', '20s']);
    expect(await page.locator('h1').innerText()).toMatch(/^ctrl\d votes twice in term \d+\.$/);
    // No term had two leaders, so the page must not cross out that promise.
    expect(await page.locator('.about').innerText()).toMatch(/^✗ Violated\svote-sound\s/);
    const steps = page.locator('.diagram li');
    expect(await steps.count()).toBeLessThanOrEqual(14);
    expect(await steps.last().innerText()).toContain('sends vote granted');
    expect(await page.locator('.comparison').textContent()).toContain('when it sent this');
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
  });

  it('lets the reader of a failure filter its events and follow a source line, by keyboard at 400 px', async () => {
    const page = await opened(['--system', './markup.ts', '--seed', '1', '--no-shrink']);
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
  });

  it('shows names and values of a user’s system as text, whatever they are', async () => {
    const page = await opened(['--system', './markup.ts', '--seed', '1', '--no-shrink']);
    expect(await page.locator('h1').innerText()).toContain('<img src=x');
    expect(await page.locator('.states .tree').innerText()).toContain('<img src=x');
    expect(await page.locator('img').count()).toBe(0);
    expect(await page.title()).not.toBe('run');
    const width = await page.evaluate<number>('document.documentElement.scrollWidth');
    expect(width).toBeLessThanOrEqual(1280);
  });
});
