import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';
import { MEGABYTE } from './heap.ts';

const CHROMIUM = '/usr/bin/chromium';

/** Durations of seed 42 of `swarm`: about 50,000 and 200,000 events. */
const DURATIONS = ['397s', '29m'];

/** Frames that the timeline is moved by, on each opened page. */
const FRAMES = 60;

/** When the frame was over in which the page first had its headline. */
const PAINTED = `
window.painted = new Promise((resolve) => {
  new MutationObserver((changes, observer) => {
    if (document.querySelector('h1') === null) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => resolve(performance.now())));
  }).observe(document, { childList: true, subtree: true });
});
`;

/** Moves the timeline, and waits for the frame that shows it. The page draws in the frame after the event. */
const moving = (pixels: number): string => `new Promise((resolve) => {
  const canvas = document.querySelector('.timeline canvas');
  canvas.dispatchEvent(new WheelEvent('wheel', { deltaX: ${pixels}, bubbles: true, cancelable: true }));
  requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve)));
})`;
/** The same without moving: what the measurement takes itself. */
const STILL = `new Promise((resolve) => {
  requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve)));
})`;
const MOVED_RIGHT = moving(7);
const MOVED_LEFT = moving(-7);

/** How fast the page of a run is. */
export interface PageSample {
  readonly events: number;
  readonly megabytes: number;
  /** From the request to the first frame that shows the run; median, in milliseconds. */
  readonly openMs: number;
  /** What the page's thread does for a frame while the timeline moves: scripts, layout and paint; median, in milliseconds. */
  readonly frameMs: number;
}

/** What the command prints of a run, as far as it is used here. */
interface RunDocument {
  readonly events: number;
  readonly files: { readonly page: string };
}

/** Opens the pages of a short and a long run again and again, as often as there are rounds. */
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
  // The benchmark is bundled into a folder beside the command's.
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
  for (let round = 0; round < rounds; round += 1) {
    const shown = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    opened.push(await timeOpening(shown, page));
    frames.push(...(await timeFrames(shown)));
    await shown.close();
  }
  const megabytes = statSync(page).size / MEGABYTE;
  return { events, megabytes, openMs: median(opened), frameMs: median(frames) };
}

/** Opens a page, and waits until it has painted its run. */
async function timeOpening(shown: Page, file: string): Promise<number> {
  await shown.addInitScript(PAINTED);
  await shown.goto(pathToFileURL(file).href);
  return shown.evaluate<number>('window.painted');
}

/** Drags the timeline by the wheel, a little for each frame. */
async function timeFrames(shown: Page): Promise<readonly number[]> {
  const session = await shown.context().newCDPSession(shown);
  await session.send('Performance.enable');
  const busy = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0);
  };
  const timed = async (action: string): Promise<number> => {
    const before = await busy();
    await shown.evaluate(action);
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

/** The same for people. */
export function pageTable(samples: readonly PageSample[]): string {
  const lines = samples.map(({ events, megabytes, openMs, frameMs }) =>
    [
      events.toLocaleString('en').padStart(9),
      `${megabytes.toFixed(2)} MB`.padStart(9),
      `${(openMs / 1000).toFixed(2)} s`.padStart(9),
      `${frameMs.toFixed(1)} ms`.padStart(9),
    ].join(''),
  );
  return ['   events     page    opens    frame', ...lines].join('\n');
}
