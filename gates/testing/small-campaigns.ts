import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { writeTree } from '../../platform/testing/temporary-project.ts';
import { createBackend } from '../../runner/create-backend.ts';

/** The lines before the definition of each system. */
export const PRELUDE = `import * as lockstep from 'lockstep';
  const { SECOND, always, answersInTheEnd, defineSystem, httpClient, httpService, inTheEnd } = lockstep;
  const { migration, noLeaks, oneOwner, postgres, program, redis } = lockstep;
  const counter = {
    timers: [],
    start: () => ({ count: 0 }),
    step: ({ count }, input, _now, out) => (input.kind === 'request' && out.respond(input.id, count), { count: count + 1 }),
  };
  const replying = (response, growth) => ({
    ...counter,
    step: (state, input, _now, out) => (out.respond(input.id, response), growth === 0 ? state : { count: state.count + growth }),
  });
  const amnesiac = {
    ...counter,
    start: (_self, disk, _incarnation, _now, out) => (out.save(true), { count: 0, isMute: disk.kind !== 'blank' }),
    step: (state, ...others) => (state.isMute ? state : counter.step(state, ...others)),
  };
  const fine = always('it is fine', ({ now }) => now >= 0);
  const get = { url: 'http://app/' };
  const machines = { nodes: { a: counter, b: counter }, requests: { a: ['add'] }, properties: [fine] };
  const serviceOf = (app, others) => ({
    nodes: { app, ann: httpClient(), ...others }, requests: { ann: [get] }, faults: [], duration: '5s', properties: [fine],
  });
  const service = serviceOf(program('./app.mjs'));
  const store = { nodes: { app: program('./app.mjs') }, faults: ['crash'], duration: '20s' };`;

/** Returns an HTTP server that runs `handler` for each request. */
export const server = (handler: string, before = ''): string => `import { createServer } from 'node:http';
  import * as fs from 'node:fs';
  import { owning, sometimes } from 'lockstep/assert';
  let count = 0; ${before}
  createServer(async (request, response) => { count += 1; let status = 200; ${handler}; response.writeHead(status).end('{"token":"t"}'); }).listen(80);`;

/** After a restart, it responds with this status for good. */
export const forgetful = (status: number): string =>
  server(
    `if (isRestarted) status = ${status}`,
    "const isRestarted = fs.existsSync('a'); fs.writeFileSync('a', '');",
  );

/** The options that kill `app` once. */
export const KILL = `faults: ['kill'], generate: () => ({ faults: [{ at: 3 * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL' } }] })`;

interface Document {
  readonly outcome?: string;
  readonly error?: object;
  readonly observed?: readonly string[];
  readonly undecided?: readonly string[];
  readonly acceptable?: readonly string[];
  readonly remarks?: readonly { readonly text: string; readonly remedy?: string }[];
}

/** Where a campaign can say something against its result. */
type Field = 'observed' | 'undecided' | 'warnings';

/** A mistake, its remedy, and what Lockstep says about it. */
export interface Case {
  /** The parts of the definition, with the mistake and without it. */
  readonly wrong: string;
  readonly right?: string;
  readonly files?: Record<string, string | object>;
  /** The files without the mistake, if they differ. */
  readonly rightFiles?: Record<string, string | object>;
  /** The keys of a scenario file, with the mistake and without it. */
  readonly scenario?: readonly [string, string?];
  /** Lines before the definition. */
  readonly imports?: string;
  /** One of the files, which is older than the others. */
  readonly staleFile?: string;
  /** Further options of the command. */
  readonly options?: readonly string[];
  readonly seeds?: number;
  readonly says: string;
}

/** Runs a campaign of the system with these options. */
export async function campaignIn(
  sandbox: Sandbox,
  parts: string,
  { files, seeds = 2, imports = '', staleFile, options = [] }: Partial<Case>,
  scenario?: string,
  ...more: string[]
): Promise<{ outcome: unknown; acceptable: readonly string[] } & Record<Field, string>> {
  writeTree(sandbox.directory, {
    'app.mjs': server(''),
    ...files,
    'system.ts': `${PRELUDE}\n${imports}\nexport default defineSystem({ ${parts} });`,
    'own.yaml': `name: own\nsummary: own\nsystem: ./system.ts\n${scenario}`,
  });
  if (staleFile !== undefined) utimesSync(join(sandbox.directory, staleFile), 0, 0);
  const subject = scenario === undefined ? ['--system', './system.ts'] : ['--scenario', './own.yaml'];
  const campaign = ['--seeds', `1..${seeds}`, '--jobs', '1', '--no-shrink', '--json', ...options, ...more];
  await sandbox.run(createBackend(sandbox.host()), ...subject, ...campaign);
  const document = JSON.parse(sandbox.stdout) as Document;
  const { outcome, observed = [], undecided = [], acceptable = [], remarks = [], error } = document;
  const warnings = remarks.map(({ text, remedy = '' }) => `${text} ${remedy}`).join('\n');
  return {
    outcome: outcome ?? error,
    acceptable,
    observed: observed.join('\n'),
    undecided: undecided.join('\n'),
    warnings,
  };
}

/** Returns the option that accepts these ids. */
export function accepting(ids: readonly string[]): string {
  return `accept: ${JSON.stringify(ids.map((failure) => ({ failure, reason: 'Known.' })))}`;
}

/**
 * Tests that each case has its message in this field, and loses it with its remedy. The entry that it prints must accept that
 * message and no other. `onSeen` gets the message and the id in that entry.
 */
export function testCases(
  cases: Record<string, Case>,
  outcome: string,
  field: Field,
  onSeen: (sentence: string, id: string | undefined) => void = () => {},
): void {
  const campaignOf = (parts: string, each: Case, scenario?: string): ReturnType<typeof campaignIn> => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    return campaignIn(sandbox, parts, each, scenario);
  };
  it.each(Object.entries(cases))('for %s', async (_name, each) => {
    const result = await campaignOf(each.wrong, each, each.scenario?.[0]);
    expect(result).toMatchObject({ outcome, [field]: expect.stringContaining(each.says) as string });
    const sentence = result[field].split('\n').find((line) => line.includes(each.says)) ?? '';
    if (field === 'warnings' || outcome === 'vacuous') return onSeen(sentence, undefined);
    const blocking = [result.observed, result.undecided].flatMap((text) =>
      text === '' ? [] : text.split('\n'),
    );
    const id = result.acceptable[blocking.indexOf(sentence)];
    onSeen(sentence, id);
    const accepted = await campaignOf(`${each.wrong}, ${accepting([id])}`, each, each.scenario?.[0]);
    const others = result.acceptable.filter((other) => other !== id);
    expect(accepted.acceptable).toEqual(others);
    expect(accepted.outcome).toMatch(others.length === 0 ? /^passed$|^vacuous$/ : /^incomplete$|^violated$/);
  });

  it.each(Object.entries(cases).filter(([, each]) => hasRemedy(each)))('only for %s', async (_name, each) => {
    const files = { ...each.files, ...each.rightFiles };
    const result = await campaignOf(each.right ?? each.wrong, { ...each, files }, each.scenario?.[1]);
    expect(result).toMatchObject({
      outcome: 'passed',
      [field]: expect.not.stringContaining(each.says) as string,
    });
  });
}

/** Whether a case also has its system without the mistake. */
function hasRemedy({ right, rightFiles, scenario }: Case): boolean {
  return (right ?? rightFiles ?? scenario?.[1]) !== undefined;
}
