import { readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import { build } from 'esbuild';
import type { BuildOptions } from 'esbuild';
import {
  Event,
  HTMLCanvasElement,
  HTMLElement,
  HTMLInputElement,
  HTMLSelectElement,
  Window,
} from 'happy-dom';
import { onTestFinished } from 'vitest';
import type { PageRun } from '../../page-data.ts';
import { pageFile } from '../../page-file.ts';
import type { RecordedRun } from '../../run-recorder.ts';
import { outline } from './outline.ts';
import { RecordingCanvas, RecordingPath } from './recording-canvas.ts';

const { outputFiles } = await build({
  ...(JSON.parse(readFileSync(new URL('../../viewer-build.json', import.meta.url), 'utf8')) as BuildOptions),
  absWorkingDir: fileURLToPath(new URL('../../../../', import.meta.url)),
  loader: { '.css': 'empty' },
  write: false,
});
const VIEWER = outputFiles.map(({ text }) => text).join('');

const canvases = new WeakMap<object, RecordingCanvas>();

// happy-dom has neither layout nor a canvas. At this width, a run of one second has its time t at x = t / ms + 10.
Object.defineProperties(HTMLElement.prototype, {
  clientWidth: { value: 1030 },
  offsetHeight: { value: 40 },
  offsetTop: {
    get(this: HTMLElement) {
      return 40 * [...(this.parentElement?.children ?? [])].indexOf(this);
    },
  },
  getBoundingClientRect: { value: () => ({ width: 100 }) },
});
Object.defineProperty(HTMLCanvasElement.prototype, 'getContext', {
  value(this: HTMLCanvasElement) {
    return canvases.get(this.ownerDocument);
  },
});

/** An HTML report whose bundled viewer runs on happy-dom. Each action resolves when the page has been redrawn. */
export class Page {
  readonly canvas = new RecordingCanvas();
  readonly location = { hash: '' };
  clipboard = '';
  private readonly window = new Window();
  private frame: (() => void) | undefined;

  /** Opens a report until the end of the current test. */
  static async open(html: string, hash = ''): Promise<Page> {
    const page = new Page();
    const { document, happyDOM } = page.window;
    onTestFinished(() => happyDOM.close());
    page.location.hash = hash;
    document.body.innerHTML = html.slice(html.indexOf('<main'));
    canvases.set(document, page.canvas);
    const globals = page.globals();
    Reflect.apply(compileFunction(VIEWER, Object.keys(globals)), undefined, Object.values(globals));
    while (!page.find('#page').hasChildNodes()) await setImmediate();
    await page.redraw();
    return page;
  }

  /** Returns the first element that matches a selector and contains a text. */
  find(selector: string, text = ''): HTMLElement {
    const found = this.all(selector).find(({ textContent }) => textContent.includes(text));
    if (found === undefined) throw new Error(`The page has no ${selector} with the text "${text}".`);
    return found;
  }

  all(selector: string): HTMLElement[] {
    return [...this.window.document.querySelectorAll(selector)] as HTMLElement[];
  }

  texts(selector: string): string[] {
    return this.all(selector).map(({ textContent }) => textContent.trim());
  }

  outline(selector: string): string {
    return this.all(selector)
      .map((element) => `${outline(element)}\n`)
      .join('');
  }

  /** The number of the event whose details are shown. */
  get selected(): number {
    return Number(/\d+/.exec(this.find('.details h2').textContent));
  }

  /** Dispatches an event, and returns whether the page has prevented its default action. */
  async fire(target: string | HTMLElement, type: string, fields: object = {}): Promise<boolean> {
    const event = Object.assign(new Event(type, { bubbles: true, cancelable: true }), fields);
    (typeof target === 'string' ? this.find(target) : target).dispatchEvent(event);
    await this.redraw();
    return event.defaultPrevented;
  }

  click(selector: string, text = ''): Promise<boolean> {
    return this.fire(this.find(selector, text), 'click');
  }

  /** Presses a key in the element that has the focus. */
  press(key: string, modifiers: object = {}): Promise<boolean> {
    return this.fire(this.window.document.activeElement as HTMLElement, 'keydown', { key, ...modifiers });
  }

  navigate(hash: string): Promise<boolean> {
    this.location.hash = hash;
    return this.fire('body', 'hashchange');
  }

  private async redraw(): Promise<void> {
    await setImmediate();
    this.frame?.();
    this.frame = undefined;
  }

  private globals(): object {
    const { window, location } = this;
    const setHash = (_state: null, _title: string, hash: string): string => (location.hash = hash);
    return {
      document: window.document,
      location,
      history: { replaceState: setHash, pushState: setHash },
      navigator: { clipboard: { writeText: (text: string) => Promise.resolve((this.clipboard = text)) } },
      addEventListener: window.addEventListener.bind(window),
      removeEventListener: window.removeEventListener.bind(window),
      requestAnimationFrame: (draw: () => void) => (this.frame = draw),
      cancelAnimationFrame: () => (this.frame = undefined),
      matchMedia: () => new EventTarget(),
      // The colour `var(--lead)` resolves to `lead`.
      getComputedStyle: ({ style }: HTMLElement) => ({
        get color() {
          return style.color.slice('var(--'.length, -1);
        },
      }),
      devicePixelRatio: 2,
      HTMLInputElement,
      HTMLSelectElement,
      Path2D: RecordingPath,
      ResizeObserver: window.ResizeObserver,
    };
  }
}

/** Opens the report of one run. */
export function openRun(run: PageRun, recorded: RecordedRun, hash = ''): Promise<Page> {
  return Page.open(pageFile('', run, recorded), hash);
}
