import { gzipSync } from 'node:zlib';
import { decodeRun } from './decoded-run.ts';
import type { DecodedRun } from './decoded-run.ts';
import { toBase85 } from './encoding/base85.ts';
import { pageOpening } from './html.ts';
import type { PageHead, PageRun, PageWait } from './page-data.ts';
import type { RecordedRun } from './run-recorder.ts';

/**
 * A page that shows one run: HTML that needs no server, no network and no other file. `viewer`: the script that shows it.
 *
 * Everything that comes from the run is compressed and written in base 85, so no name or value can be taken for markup. Only the
 * title is text, and that is escaped.
 */
export function pageFile(viewer: string, run: PageRun, recorded: RecordedRun): string {
  const { scenario, seed, verdict, violation } = run;
  const title = `${violation?.property ?? verdict} · ${scenario}, seed ${seed}`;
  return [
    ...pageOpening(title),
    '<body>',
    '<noscript>This Lockstep report needs JavaScript.</noscript>',
    '<main id="page"></main>',
    `<script>${viewer.replaceAll('</', String.raw`<\/`)}</script>`,
    dataBlock(run, recorded),
    '',
  ].join('\n');
}

/** The page with another run in it, such as the smallest one that fails in the same way. */
export function withRun(page: string, run: PageRun, recorded: RecordedRun): string {
  return `${page}${dataBlock(run, recorded)}\n`;
}

/** The page of a run that experiments have explained: it shows why clients waited. */
export function withWaits(page: string, waits: readonly PageWait[]): string {
  return `${page}<script type="text/plain" data-waits>${packed(JSON.stringify(waits))}</script>\n`;
}

/** A recorded run as the page has it. */
export function decodeRecorded(run: PageRun, recorded: RecordedRun): DecodedRun {
  return decodeRun(bytesOf(run, recorded));
}

function dataBlock(run: PageRun, recorded: RecordedRun): string {
  return `<script type="text/plain" data-run="${run.role}">${packed(bytesOf(run, recorded))}</script>`;
}

function packed(data: Uint8Array | string): string {
  return toBase85(gzipSync(data, { level: 9 }));
}

function bytesOf(run: PageRun, { head, columns }: RecordedRun): Uint8Array {
  const json: PageHead = { run, ...head };
  const parts = [new TextEncoder().encode(JSON.stringify(json)), ...columns];
  const lengths = new Uint32Array([parts.length, ...parts.map(({ length }) => length)]);
  return Buffer.concat([new Uint8Array(lengths.buffer), ...parts]);
}
