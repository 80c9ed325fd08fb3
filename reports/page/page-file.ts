import { gzipSync } from 'node:zlib';
import { decodeRun } from './decoded-run.ts';
import type { DecodedRun } from './decoded-run.ts';
import { pageOpening } from './html.ts';
import type { PageHead, PageRun, PageWait } from './page-data.ts';
import type { RecordedRun } from './run-recorder.ts';

/** Replaces the secrets in the strings of a JSON text, before compression hides them. */
type Mask = (json: string) => string;

const UNMASKED: Mask = (json) => json;

/**
 * Returns the self-contained HTML report of one run. `viewer` is the script that displays it.
 *
 * All data from the run is compressed and encoded in base64, so no name or value can be interpreted as
 * markup. Only the title is text, and it is escaped.
 */
export function pageFile(viewer: string, run: PageRun, recorded: RecordedRun, mask = UNMASKED): string {
  const { scenario, seed, verdict, violation } = run;
  const title = `${violation?.property ?? verdict} · ${scenario}, seed ${seed}`;
  return [
    ...pageOpening(JSON.parse(mask(JSON.stringify(title))) as string),
    '<body>',
    '<noscript>This Lockstep report needs JavaScript.</noscript>',
    '<main id="page"></main>',
    `<script>${selfExtracting(viewer)}</script>`,
    dataBlock(run, recorded, mask),
    '',
  ].join('\n');
}

/** Appends another run to an HTML report, such as the shrunk version of its failure. */
export function withRun(page: string, run: PageRun, recorded: RecordedRun, mask = UNMASKED): string {
  return `${page}${dataBlock(run, recorded, mask)}\n`;
}

/** Appends the explanations of clients' waits to an HTML report. */
export function withWaits(page: string, waits: readonly PageWait[], mask = UNMASKED): string {
  return `${page}<script type="text/plain" data-waits>${compress(mask(JSON.stringify(waits)))}</script>\n`;
}

/** Converts a recorded run to the form that the viewer uses, by encoding and decoding it. */
export function decodeRecorded(run: PageRun, recorded: RecordedRun, mask = UNMASKED): DecodedRun {
  return decodeRun(bytesOf(run, recorded, mask));
}

function dataBlock(run: PageRun, recorded: RecordedRun, mask: Mask): string {
  return `<script type="text/plain" data-run="${run.role}">${compress(bytesOf(run, recorded, mask))}</script>`;
}

/** Returns a short script that decompresses another one and runs it. The viewer is most of a short run's page. */
function selfExtracting(script: string): string {
  const bytes = `Uint8Array.fromBase64('${gzipSync(script, { level: 9 }).toString('base64')}')`;
  const stream = `new Blob([${bytes}]).stream().pipeThrough(new DecompressionStream('gzip'))`;
  const run = `(text) => document.head.append(Object.assign(document.createElement('script'), { text }))`;
  return `new Response(${stream}).text().then(${run});`;
}

function compress(data: Uint8Array | string): string {
  // A low `memLevel` gives short blocks, whose codes fit each column better. A higher level saves 1 %, in four times the time.
  return gzipSync(data, { memLevel: 6 }).toString('base64');
}

function bytesOf(run: PageRun, { head, columns }: RecordedRun, mask: Mask): Uint8Array {
  const json: PageHead = { run, ...head };
  const parts = [new TextEncoder().encode(mask(JSON.stringify(json))), ...columns];
  const lengths = new Uint32Array([parts.length, ...parts.map(({ length }) => length)]);
  return Buffer.concat([new Uint8Array(lengths.buffer), ...parts]);
}
