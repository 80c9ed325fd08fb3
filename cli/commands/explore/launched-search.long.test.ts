import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { searchDocumentSchema } from '../../../reports/testing/search-schema.ts';
import { LAUNCHER } from '../../process-host.ts';
import { ROOT } from '../../../dev/documents/testing/readme.ts';

const out = mkdtempSync(join(tmpdir(), 'lockstep-search-'));
afterAll(() => {
  rmSync(out, { recursive: true, force: true });
});

/** `maxRSS` is unsuitable, because a process inherits it from its parent. */
const PEAK = `data:text/javascript,import { readFileSync } from 'node:fs';
process.on('exit', () => process.stderr.write('peak ' + parseInt(readFileSync('/proc/self/status', 'utf8').split('VmHWM:')[1])));`;

/** Returns the real command's JSON output, and its peak memory in MB. */
function launched(...argv: string[]): Promise<{ document: unknown; peak: number }> {
  return new Promise((resolve) => {
    const command = ['--import', PEAK, LAUNCHER, 'sim', ...argv, '--json'];
    execFile(process.execPath, command, { cwd: ROOT }, (_error, stdout, stderr) => {
      resolve({ document: JSON.parse(stdout), peak: Number(/peak (\d+)$/.exec(stderr)?.[1]) / 1024 });
    });
  });
}

type Document = ReturnType<typeof searchDocumentSchema.parse>;

const explored = async (...argv: string[]): Promise<Document> =>
  searchDocumentSchema.parse((await launched('explore', '--out', out, '--for', '10m', ...argv)).document);

async function expectReplays({ run }: Document, mutant: string): Promise<void> {
  const { document } = await launched('replay', run?.files.trace ?? '', '--mutant', mutant);
  expect(document).toMatchObject({ hash: run?.hash, violation: run?.violation });
}

describe('Viewstamped Replication', { timeout: 0 }, () => {
  const system = ['--system', 'examples/viewstamped/viewstamped.ts'];

  it('is searched completely, with the same result on one thread and on three', async () => {
    const [alone, together] = [
      await explored(...system, '--jobs', '1'),
      await explored(...system, '--jobs', '3'),
    ];
    expect(alone.ending).toBe('complete');
    expect(alone.threads).toBe(1);
    expect(together.threads).toBe(3);
    expect({ ...together, threads: 1, realMs: 0 }).toEqual({ ...alone, realMs: 0 });
  });

  it.each([
    ['accepts-after-promise', 7, []],
    ['any-log', 10, []],
    ['no-nonce', 17, ['--crashes', '2']],
    ['longest-log', 14, ['--requests', '2', '--timers', '2', '--crashes', '0']],
  ])(
    'with the known bug %s violates an invariant within %i steps of a search',
    async (mutant, steps, bounds) => {
      const found = await explored(...system, '--mutant', mutant, ...bounds);
      expect(found.run?.violation?.property).toBe('a-committed-operation-keeps-its-place');
      expect(found.counterexample?.steps.length).toBeLessThanOrEqual(steps);
      await expectReplays(found, mutant);
    },
  );
});

/**
 * The known bugs that a search finds, each with its scenario and the steps of its counterexample. Random walks find most
 * of the longer ones, so their lengths change with Raft's messages and timers.
 */
const FOUND_BY_SEARCH = [
  ['vote-twice-same-term', 'raft', 9],
  ['vote-not-persisted', 'raft-restarts', 6],
  ['vote-reset-on-same-term-stepdown', 'raft-restarts', 7],
  ['stale-vote-response-counted', 'raft-restarts', 7],
  ['prevote-counted-as-vote', 'raft', 4],
  ['no-up-to-date-check', 'raft-restarts', 18],
  ['reply-before-persist', 'raft-restarts', 8],
  ['accept-lower-term-append', 'raft-restarts', 16],
  ['no-prev-term-check', 'raft-restarts', 20],
  ['truncate-on-match', 'raft-restarts', 22],
  ['no-truncate-on-conflict', 'raft-restarts', 14],
  ['append-without-skip', 'raft-restarts', 8],
  ['append-vouches-for-own-tail', 'raft-restarts', 15],
  ['commit-beyond-agreed', 'raft-restarts', 18],
  ['leader-commits-alone', 'raft', 6],
  ['leader-counts-unsynced-self', 'raft-restarts', 14],
  ['install-older-snapshot', 'raft-snapshots', 21],
  ['append-instead-of-snapshot-at-boundary', 'raft-snapshots', 21],
  ['snapshot-loses-config', 'raft-membership', 13],
  ['single-change-without-own-term-commit', 'raft-membership', 6],
  ['two-changes-in-flight', 'raft-membership', 9],
  ['config-not-rolled-back', 'raft-membership', 18],
  ['learner-campaigns', 'raft-membership', 1],
  ['lease-survives-transfer', 'raft-leases', 11],
  ['lease-without-vote-guard', 'raft-leases', 15],
  ['lease-starts-at-ack', 'raft-leases', 13],
] as const;

describe('the Raft core', { timeout: 0 }, () => {
  it.each(FOUND_BY_SEARCH)(
    'with the known bug %s fails in a search of the scenario %s after %s steps',
    async (mutant, scenario, steps) => {
      const found = await explored('--scenario', scenario, '--mutant', mutant);
      expect(found.counterexample?.steps).toHaveLength(steps);
      await expectReplays(found, mutant);
    },
  );

  it.each([...new Set(FOUND_BY_SEARCH.map(([, scenario]) => scenario))])(
    'without a bug shows no violation in a search of the scenario %s',
    async (scenario) => {
      const { document } = await launched('explore', '--out', out, '--scenario', scenario, '--for', '8s');
      expect(document).toMatchObject({ verdict: 'incomplete', properties: { neverExercised: [] } });
    },
  );

  it('stays within its memory limit, and continues with random walks', async () => {
    let search: Document | undefined;
    // A busy machine needs longer to fill the memory.
    for (const duration of ['1m', '3m', '9m']) {
      const options = ['--scenario', 'raft', '--memory', '300MB', '--for', duration];
      const { document, peak } = await launched('explore', ...options);
      expect(peak).toBeLessThan(300);
      search = searchDocumentSchema.parse(document);
      if (search.memoryFull) break;
    }
    expect(search).toMatchObject({ ending: 'time', memoryFull: true });
  });
});
