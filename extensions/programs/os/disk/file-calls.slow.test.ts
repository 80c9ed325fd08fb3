import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { transform } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import type { Fault } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { runProgram } from '../../testing/run-program.ts';

const nothing = always('there are nodes', ({ nodes }) => nodes.length > 0);
const FILES = { 'config.json': '{}', 'data/words.txt': 'words' };

/** Runs the program on the real machine, in its own folder, and returns what it observes. */
async function seenForReal(): Promise<unknown> {
  const folder = await mkdtemp(join(tmpdir(), 'lockstep-files-'));
  try {
    const text = await readFile(join(import.meta.dirname, '../../testing/use-files.ts'), 'utf8');
    const { code } = await transform(text, { loader: 'ts', format: 'esm' });
    await writeFile(join(folder, 'use.mjs'), `${code}\nconsole.log(JSON.stringify(seen));`);
    await mkdir(join(folder, 'data'));
    for (const [path, content] of Object.entries(FILES)) await writeFile(join(folder, path), content);
    const { stdout } = await promisify(execFile)(process.execPath, ['use.mjs'], { cwd: folder });
    return JSON.parse(stdout) as unknown;
  } finally {
    await rm(folder, { recursive: true });
  }
}

describe('node:fs on a simulated disk', () => {
  it('behaves as on a real machine', { timeout: 60_000 }, async () => {
    const system = defineSystem({
      nodes: {
        user: program('../../testing/use-files.ts', {
          files: FILES,
          state: ({ seen }: { seen: object }) => seen,
        }),
      },
      properties: [nothing],
    });
    const { result, view } = await runProgram(system, 1);
    expect(result.violation).toBeNull();
    expect(view.state(0)).toMatchObject({ done: true });
    expect(view.state(0)).toEqual(await seenForReal());
  });
});

describe('a power loss', () => {
  /** Returns, for each seed, how many lines the server acknowledged but no longer has after a crash. */
  async function lostBy(response: 'first' | 'last', fault: Fault): Promise<number[]> {
    const system = defineSystem({
      nodes: {
        server: program('../../testing/journal-server.ts', {
          env: { ANSWER: response },
          state: ({ lines }: { lines: string[] }) => lines,
        }),
        client: program('../../testing/journal-client.ts', {
          state: ({ confirmed }: { confirmed: string[] }) => confirmed,
        }),
      },
      properties: [nothing],
      recovery: 2 * SECOND,
    });
    const lost = [];
    let count = 0;
    for (let seed = 1; seed <= 12; seed += 1) {
      const { result, view } = await runProgram(system, seed, [{ at: SECOND, fault }], 2 * SECOND);
      expect(result.violation).toBeNull();
      const confirmed = view.state(1) as string[];
      count += confirmed.length;
      const kept = new Set(view.state(0) as string[]);
      lost.push(confirmed.filter((line) => !kept.has(line)).length);
    }
    expect(count).toBeGreaterThan(100);
    return lost;
  }
  it('loses data that was acknowledged before it was synced, with some seeds', async () => {
    const fault = { kind: 'crash', node: 'server', when: { on: 'save', n: 2 }, for: SECOND / 2 } as const;
    const lost = await lostBy('first', fault);
    expect(Math.max(...lost)).toBeGreaterThan(0);
  });

  it('never loses synced data', async () => {
    const fault = { kind: 'crash', node: 'server', when: { on: 'saved', n: 2 }, for: SECOND / 2 } as const;
    expect(await lostBy('last', fault)).toEqual(Array.from({ length: 12 }, () => 0));
  });
});

describe('disk faults', () => {
  const seenAfter = async (fault: Fault, file = '../../testing/disk-user.ts'): Promise<unknown> => {
    const state = ({ seen }: { seen: object }): object => seen;
    const user = program(file, { files: { config: 'x' }, state });
    const system = defineSystem({ nodes: { user }, properties: [nothing], recovery: SECOND });
    const { result, view } = await runProgram(system, 1, [{ at: SECOND, fault }], 3 * SECOND);
    expect(result.violation).toBeNull();
    return view.state(0);
  };

  it('fail writes while the disk is full', async () => {
    const seen = await seenAfter({ kind: 'diskFull', node: 'user', for: SECOND });
    expect(seen).toEqual({ found: 'x', ENOSPC: 'seen', last: 'written' });
  });

  it('cut a large write short when the disk fills up, which only fs.write does not report as an error', async () => {
    const seen = await seenAfter(
      { kind: 'diskFull', node: 'user', for: SECOND },
      '../../testing/large-writer.ts',
    );
    expect(seen).toEqual({
      writeSync: [8192, 8192],
      writeFileSync: ['ENOSPC', 8192],
      writeFile: ['ENOSPC', 8192],
    });
  });

  it("reset the disk to its initial files (diskWipe), or damage a file's content (diskCorrupt)", async () => {
    const wiped = await seenAfter({ kind: 'diskWipe', node: 'user', for: SECOND });
    expect(wiped).toEqual({ found: 'x', last: 'written' });
    const kept = await seenAfter({ kind: 'crash', node: 'user', for: SECOND });
    expect(kept).toEqual({ found: 'y'.repeat(100), last: 'written' });
    const { found } = (await seenAfter({ kind: 'diskCorrupt', node: 'user', for: SECOND })) as {
      found: string;
    };
    expect(found).toMatch(/y/);
    expect(found).not.toBe('y'.repeat(100));
  });
});
