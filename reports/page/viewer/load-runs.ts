import { decodeRun } from '../decoded-run.ts';
import type { DecodedRun } from '../decoded-run.ts';
import type { PageWait } from '../page-data.ts';

/** Decodes the runs that are embedded in the page, keyed by role. It makes no network request. */
export async function loadRuns(): Promise<ReadonlyMap<string, DecodedRun>> {
  const blocks = [...document.querySelectorAll<HTMLScriptElement>('script[data-run]')];
  const runs = await Promise.all(
    blocks.map(async (block) => {
      const run = decodeRun(await decompressed(block.textContent));
      return [run.run.role, run] as const;
    }),
  );
  return new Map(runs);
}

/**
 * Decodes the embedded explanations of clients' waits in the original run. The list is empty if none were
 * requested.
 */
export async function loadWaits(): Promise<readonly PageWait[]> {
  const block = document.querySelector<HTMLScriptElement>('script[data-waits]');
  if (block === null) return [];
  return JSON.parse(new TextDecoder().decode(await decompressed(block.textContent))) as PageWait[];
}

async function decompressed(text: string): Promise<Uint8Array> {
  const stream = new Blob([Uint8Array.fromBase64(text)])
    .stream()
    .pipeThrough(new DecompressionStream('gzip'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}
