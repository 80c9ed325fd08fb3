import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { availablePorts } from '../../../../live/index.ts';
import type { ProgramProcess } from '../../../../../platform/programs/loadable-process.ts';
import { program } from '../../../runtime/program.ts';
import { simulate } from '../../../script/simulate.ts';

/** An ordinary server on loopback, without any of Lockstep's libraries. */
export interface RealServer {
  /** Kills the server and restarts it. */
  crash(): Promise<void>;
  /** Stops the server and removes its data. */
  stop(): Promise<void>;
}

/** A kind of server under differential test, with its client and the statements to try. */
export interface DifferentialSubject {
  /** A program that exports `begin`, `step`, `beforeCrash`, `afterCrash` and `end`; see `postgres/testing/sessions.mjs`. */
  readonly client: string;
  readonly statements: readonly string[];
  url(host: string): string;
  node(): ProgramProcess;
  start(port: number): Promise<RealServer>;
}

/** A step of a script: a crash, or a session's statement. A null statement is a disconnect. */
type ScriptStep = 'crash' | readonly [session: string, statement: string | null];

function scriptsOf({ statements }: DifferentialSubject, count: number): fc.Arbitrary<ScriptStep[]> {
  const session = fc.constantFrom('a', 'b', 'c');
  const step = fc.oneof(
    { weight: 100, arbitrary: fc.tuple(session, fc.constantFrom(...statements)) },
    { weight: 18, arbitrary: fc.tuple(session, fc.constant(null)) },
    // A crash takes as long as a hundred statements, and many scripts have enough of them anyway.
    { weight: count < 100 ? 3 : 1, arbitrary: fc.constant('crash' as const) },
  );
  return fc.array(step, { minLength: 12, maxLength: 30 });
}

interface ScriptTarget {
  readonly url: string;
  call(name: string, ...args: unknown[]): Promise<unknown>;
  crash(): Promise<void>;
}

/** Runs a script, and returns each step with its outcome, followed by the final data. */
async function transcript(script: readonly ScriptStep[], target: ScriptTarget): Promise<string[]> {
  const lines: unknown[] = [];
  await target.call('begin', target.url);
  for (const step of script) {
    if (step === 'crash') {
      await target.call('beforeCrash');
      await target.crash();
      await target.call('afterCrash');
    }
    lines.push(step === 'crash' ? step : [step, await target.call('step', ...step)]);
  }
  return [...lines, await target.call('end')].map((line) => JSON.stringify(line));
}

async function onRealServer(
  subject: DifferentialSubject,
  scripts: readonly ScriptStep[][],
): Promise<string[][]> {
  const [port = 0] = await availablePorts([0]);
  const client = (await import(subject.client)) as Record<string, (...args: unknown[]) => unknown>;
  const server = await subject.start(port);
  const target: ScriptTarget = {
    url: subject.url(`127.0.0.1:${port}`),
    call: async (name, ...args) => await client[name]?.(...args),
    crash: () => server.crash(),
  };
  try {
    const transcripts = [];
    for (const script of scripts) transcripts.push(await transcript(script, target));
    return transcripts;
  } finally {
    await target.call('afterCrash');
    await server.stop();
  }
}

/** Returns a seed derived from the Git commit, so that each commit tests different scripts. */
export function freshSeed(): number {
  return Number.parseInt(execFileSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8' }).slice(0, 7), 16);
}

/** The number of scripts that run in one simulation. */
const BATCH = 12;

/**
 * Runs random scripts of three sessions against a real server and against the simulated node, and expects the same outcomes.
 * Returns a function that counts the steps whose outcome contains a text.
 */
export async function expectSameAsRealServer(
  subject: DifferentialSubject,
  count: number,
  seed: number,
): Promise<(text: string) => number> {
  const scripts = await fc.sample(fc.noBias(scriptsOf(subject, count)), { seed, numRuns: count });
  const expected = await onRealServer(subject, scripts);
  const [db, client] = [subject.node(), program(subject.client)];
  for (let first = 0; first < count; first += BATCH) {
    const found: string[][] = [];
    await simulate(seed + first, async (world) => {
      await world.start('db', db);
      await world.start('client', client);
      const target: ScriptTarget = {
        url: subject.url('db'),
        call: (name, ...args) => world.call('client', name, ...args),
        async crash() {
          await world.crash('db');
          await world.restart('db');
          await world.sleep('1s');
        },
      };
      for (const script of scripts.slice(first, first + BATCH)) found.push(await transcript(script, target));
    });
    for (const [at, lines] of found.entries())
      expect(lines, `script ${first + at} of seed ${seed}`).toEqual(expected[first + at]);
  }
  return (text) => expected.flat().filter((line) => line.includes(text)).length;
}
