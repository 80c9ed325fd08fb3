import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';
import { MEGABYTE } from './heap.ts';

const CHROMIUM = '/usr/bin/chromium';

/** The run durations at which seed 42 of `swarm` has about 50,000 and 250,000 events. */
const DURATIONS = ['397s', '36m'];

/** The number of frames for which the timeline is scrolled on each page. */
const FRAMES = 60;

/** A browser script that records the end of the first frame in which the page has its headline. */
const PAINTED = `
window.painted = new Promise((resolve) => {
  new MutationObserver((changes, observer) => {
    if (document.querySelector('h1') === null) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => resolve(performance.now())));
  }).observe(document, { childList: true, subtree: true });
});
`;

/**
 * Returns a browser script that scrolls the timeline and waits until it is drawn, which happens in the frame
 * after the event.
 */
const scrollScript = (pixels: number): string => `new Promise((resolve) => {
  const canvas = document.querySelector('.timeline canvas');
  canvas.dispatchEvent(new WheelEvent('wheel', { deltaX: ${pixels}, bubbles: true, cancelable: true }));
  requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve)));
})`;
/** A browser script that waits for a frame without scrolling. It measures the overhead of the measurement. */
const STILL = `new Promise((resolve) => {
  requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve)));
})`;
const MOVED_RIGHT = scrollScript(7);
const MOVED_LEFT = scrollScript(-7);

/** The filters that are entered one after another, as the label of a field and its value. */
const FILTERS = [
  ['Search events', 'v'],
  ['Search events', 'vote granted'],
  ['Node', 'ctrl2'],
  ['Search events', ''],
  ['Message', 'append'],
  ['From time', '1:00'],
];

/** A browser script that enters each filter, and returns the times until their lists are painted. */
const FILTERED = `(async () => {
  const times = [];
  for (const [label, value] of ${JSON.stringify(FILTERS)}) {
    const field = document.querySelector('.filters [aria-label="' + label + '"]');
    const start = performance.now();
    field.value = value;
    if (field.value !== value) throw new Error(label + ' has no choice ' + value);
    field.dispatchEvent(new Event(field.tagName === 'SELECT' ? 'change' : 'input'));
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    times.push(performance.now() - start);
  }
  return times;
})()`;

/** The size and speed of a run's HTML report. */
export interface PageSample {
  readonly events: number;
  readonly megabytes: number;
  /** The median time from navigation to the first frame that shows the run, in milliseconds. */
  readonly openMs: number;
  /**
   * The median main-thread time (scripts, layout and paint) per frame while the timeline scrolls, in
   * milliseconds.
   */
  readonly frameMs: number;
  /** The time from the input of the slowest filter until its list is painted, in milliseconds, as a median of rounds. */
  readonly filterMs: number;
}

/** The fields of a run's JSON output that this benchmark uses. */
interface RunDocument {
  readonly events: number;
  readonly files: { readonly page: string };
}

/** Measures the HTML reports of a short and a long run, opening each once per round. */
export async function pageSamples(rounds: number): Promise<readonly PageSample[]> {
  const directory = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: ['--no-sandbox'] });
  try {
    const samples: PageSample[] = [];
    for (const duration of DURATIONS) samples.push(await sampleOf(browser, directory, duration, rounds));
    return samples;
  } finally {
    await browser.close();
    rmSync(directory, { recursive: true });
  }
}

async function sampleOf(
  browser: Browser,
  directory: string,
  duration: string,
  rounds: number,
): Promise<PageSample> {
  // The benchmark's bundle is in `build/`, a sibling of `cli/`.
  const launcher = fileURLToPath(new URL('../cli/launch.mjs', import.meta.url));
  const options = [
    '--scenario',
    'swarm',
    '--seed',
    '42',
    '--duration',
    duration,
    '--report',
    '--json',
    '--out',
    directory,
  ];
  const output = execFileSync(process.execPath, [launcher, 'sim', ...options], {
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  const { events, files } = JSON.parse(output) as RunDocument;
  const { page } = files;
  const opened: number[] = [];
  const frames: number[] = [];
  const filters: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const tab = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    opened.push(await timeOpening(tab, page));
    frames.push(...(await timeFrames(tab)));
    filters.push(Math.max(...(await tab.evaluate<number[]>(FILTERED))));
    await tab.close();
  }
  const megabytes = statSync(page).size / MEGABYTE;
  return { events, megabytes, openMs: median(opened), frameMs: median(frames), filterMs: median(filters) };
}

/** Opens a page, and returns the time until it has painted its run, in milliseconds. */
async function timeOpening(tab: Page, file: string): Promise<number> {
  await tab.addInitScript(PAINTED);
  await tab.goto(pathToFileURL(file).href);
  return tab.evaluate<number>('window.painted');
}

/** Scrolls the timeline a little in each frame, and returns each frame's main-thread time in milliseconds. */
async function timeFrames(tab: Page): Promise<readonly number[]> {
  const session = await tab.context().newCDPSession(tab);
  await session.send('Performance.enable');
  const busy = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0);
  };
  const timed = async (action: string): Promise<number> => {
    const before = await busy();
    await tab.evaluate(action);
    return (await busy()) - before;
  };
  const still: number[] = [];
  for (let frame = 0; frame < FRAMES; frame += 1) still.push(await timed(STILL));
  const own = median(still);
  const times: number[] = [];
  for (let frame = 0; frame < FRAMES; frame += 1)
    times.push(Math.max(0, (await timed(frame < FRAMES / 2 ? MOVED_RIGHT : MOVED_LEFT)) - own));
  return times;
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;
}

/** Formats the page samples as a text table. */
export function pageTable(samples: readonly PageSample[]): string {
  const lines = samples.map(({ events, megabytes, openMs, frameMs, filterMs }) =>
    [
      events.toLocaleString('en').padStart(9),
      `${megabytes.toFixed(2)} MB`.padStart(9),
      `${(openMs / 1000).toFixed(2)} s`.padStart(9),
      `${frameMs.toFixed(1)} ms`.padStart(9),
      `${filterMs.toFixed(0)} ms`.padStart(9),
    ].join(''),
  );
  return ['   events     page    opens    frame   filter', ...lines].join('\n');
}
