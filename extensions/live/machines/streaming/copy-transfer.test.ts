import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { download } from './copy-transfer.ts';
import type { FetchFromPeer } from './copy-transfer.ts';
import { snapshotName } from './snapshot-file.ts';

const CONTENT = 'abcd';
const SNAPSHOT = { position: 1, id: 'a1', bytes: CONTENT.length };

/** A peer that sends one byte at a time, and stops responding at an offset. */
const peerUntil =
  (end: number, offsets: number[] = []): FetchFromPeer =>
  (request) => {
    const offset = request.what === 'part' ? request.offset : end;
    offsets.push(offset);
    return Promise.resolve(offset < end ? btoa(CONTENT[offset]) : undefined);
  };

it('reports a download as incomplete if the peer stops responding, and resumes it there', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'lockstep-transfer-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  expect(await download(peerUntil(2), SNAPSHOT, folder, () => false)).toBe(false);
  const offsets: number[] = [];
  expect(await download(peerUntil(Infinity, offsets), SNAPSHOT, folder, () => false)).toBe(true);
  expect(offsets).toEqual([2, 3]);
  expect(await readFile(join(folder, snapshotName(SNAPSHOT)), 'utf8')).toBe(CONTENT);
});
