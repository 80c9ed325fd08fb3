import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';

const LAUNCHER = fileURLToPath(new URL('../launch.mjs', import.meta.url));

/** Runs the real command in a temporary folder, and opens its HTML reports in Chromium. */
interface Reader {
  /** Returns what the command prints. */
  readonly printed: (argv: readonly string[]) => Promise<string>;
  /** Opens a report, which must load no other file. */
  readonly openedFile: (path: string) => Promise<Page>;
  /** Runs the command, and opens the last report that its output names. */
  readonly opened: (argv: readonly string[]) => Promise<Page>;
}

/** Sets up a folder with these files and a browser for the tests of a file. A test fails if a page's script throws. */
export function useBrowser(files: Readonly<Record<string, string>>): Reader {
  let directory: string;
  let browser: Browser;
  const errors: string[] = [];
  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'lockstep-page-'));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
    browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
  });
  afterEach(async () => {
    await Promise.all(browser.contexts().map((context) => context.close()));
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(async () => {
    await browser.close();
    rmSync(directory, { recursive: true, force: true });
  });

  const printed: Reader['printed'] = (argv) =>
    new Promise((resolve) => {
      execFile(process.execPath, [LAUNCHER, 'sim', ...argv], { cwd: directory }, (_, text) => resolve(text));
    });
  const openedFile: Reader['openedFile'] = async (path) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    const requests: string[] = [];
    page.on('request', (request) => requests.push(request.url()));
    page.on('pageerror', (error) => errors.push(error.message));
    const url = pathToFileURL(join(directory, path)).href;
    await page.goto(url);
    await page.locator('h1').waitFor();
    expect(requests).toEqual([url]);
    return page;
  };
  const opened: Reader['opened'] = async (argv) =>
    openedFile([...(await printed(argv)).matchAll(/^ {2}html +(.*)$/gm)].at(-1)?.[1] ?? 'missing');
  return { printed, openedFile, opened };
}
