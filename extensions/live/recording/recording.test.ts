import fs, { appendFileSync, chmodSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../dev/vitest/host.ts';
import { readRecording } from './read-recording.ts';
import type { RecordedStep } from './recorded-step.ts';
import { RecordingFile } from './recording-file.ts';

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-recording-'));
  path = join(folder, 'ctrl1.jsonl');
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

const start = {
  recording: 1,
  name: 'ctrl1',
  settings: {},
  code: '',
  self: 1,
  disk: null,
  incarnation: 5,
  epoch: 0,
};
const first: RecordedStep = { start, now: 1, did: [] };
const step = (now: number): RecordedStep => ({ timer: 0, now, did: [{ note: 'ö\n' }] });

/** Records these steps as a single run of the program would. */
function recorded(...steps: readonly RecordedStep[]): void {
  const file = new RecordingFile(path, (error) => {
    throw error;
  });
  steps.forEach(file.write);
  file.close();
}

async function found(): Promise<readonly number[]> {
  const times: number[] = [];
  for await (const { step } of readRecording(path)) times.push(step.now);
  return times;
}

describe('a recording', () => {
  it.runIf(ON_LINUX)('makes an existing file private before it writes data to it', () => {
    writeFileSync(path, '');
    chmodSync(path, 0o644);
    recorded(first);
    expect(statSync(path).mode & 0o777).toBe(0o600);
  });

  it.runIf(ON_LINUX)('reports a file that it cannot make private, and writes nothing to it', () => {
    writeFileSync(path, '');
    chmodSync(path, 0o664);
    const error = new Error('EPERM');
    const chmod = vi.spyOn(fs, 'fchmodSync').mockThrow(error);
    syncBuiltinESMExports();
    onTestFinished(() => {
      chmod.mockRestore();
      syncBuiltinESMExports();
    });
    const failed = vi.fn();
    new RecordingFile(path, failed).write(first);
    expect(failed.mock.calls).toEqual([[error]]);
    expect(statSync(path).size).toBe(0);
  });

  it('drops a line truncated by a crash, and continues with the next process start', async () => {
    recorded(first, step(2), step(3));
    const cut = JSON.stringify(step(4)).slice(0, -5);
    appendFileSync(path, cut);
    expect(await found()).toEqual([1, 2, 3]);
    recorded(first, step(6));
    expect(await found()).toEqual([1, 2, 3, 1, 6]);
  });

  it('is rejected if any other line is damaged, or if it has a later format version', async () => {
    recorded(first, step(2));
    appendFileSync(path, 'nonsense\n');
    recorded(step(3));
    await expect(found()).rejects.toMatchObject({ name: 'RecordingError', line: 3 });
    writeFileSync(path, '{"schema":1}\n');
    await expect(found()).rejects.toThrow('it is not a recording');
    writeFileSync(path, '');
    recorded({ ...first, start: { ...start, recording: 2 } });
    await expect(found()).rejects.toThrow(/has version 2 of its format, .* versions up to 1/);
  });
});
