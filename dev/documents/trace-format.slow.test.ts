import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { noInterrupt } from '../../cli/testing/no-interrupt.ts';

const document = readFileSync(new URL('../../reports/trace-format.md', import.meta.url), 'utf8');

/** Returns the backticked names in each row of the table under a heading, keyed by the row's first column. */
function tableAfter(heading: string): Map<string, Set<string>> {
  const lines = document.slice(document.indexOf(heading)).split('\n');
  const start = lines.findIndex((line) => line.startsWith('| ---'));
  const rows = new Map<string, Set<string>>();
  for (const line of lines.slice(start + 1)) {
    const [, first, ...rest] = line.split('|');
    if (first === undefined) break;
    const words = [...rest.join('|').matchAll(/`([\w-]+)`/g)].map(([, word]) => word ?? '');
    rows.set(first.trim().replaceAll('`', ''), new Set(words));
  }
  return rows;
}

/** A scenario with the effects that few seeds have. */
const RARE_EFFECTS = `
name: rare-effects
summary: faults that wait for a message
cluster: { nodes: 3 }
faults:
  - { at: 10s, isolate: '@leader', for: 5s, afterSend: { message: append } }
  - { at: 30s, crash: '@leader', for: 5s, afterSend: { message: append } }
  - { at: 50s, crash: '@learner' }
`;

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());
writeFileSync(join(sandbox.directory, 'rare-effects.yaml'), RARE_EFFECTS);
const bench = createBackend(sandbox.host());

type TraceRecord = Record<string, unknown>;

/**
 * Returns the records of a few runs that together cover nearly every kind of event. Of the events that have the same
 * kind and fields, also in their effects, it keeps one.
 */
async function recordsOfRuns(): Promise<{ events: TraceEvent[]; others: TraceRecord[] }> {
  const events = new Map<string, TraceEvent>();
  const others: TraceRecord[] = [];
  const collect = (line: string): void => {
    const record = JSON.parse(line) as TraceRecord;
    if (!('e' in record)) return void others.push(record);
    const fields = [record, ...effectsOf(record)].map((each) => Object.keys(each).join());
    events.set(`${String(record['e'])} ${fields.join(' ')}`, record as TraceEvent);
  };
  // The selection of properties does not affect the events, so check only one, which is fastest.
  const changes = { nodes: null, durationMicros: 60_000_000, config: null, properties: ['no-crash'] };
  for (const [scenario, seed] of [
    ['./rare-effects.yaml', 1],
    ['membership', 1],
    ['swarm', 2],
    ['swarm', 5],
    ['one-way', 3],
  ] as const) {
    await bench
      .open(scenario, changes)
      .prepare(seed)
      .trace(collect, () => undefined, noInterrupt);
  }
  return { events: [...events.values()], others };
}

function effectsOf(event: TraceRecord): readonly TraceRecord[] {
  return (event['effects'] ?? []) as TraceRecord[];
}

describe('the documented trace format', () => {
  let events: readonly TraceEvent[];
  let others: readonly TraceRecord[];
  beforeAll(async () => {
    ({ events, others } = await recordsOfRuns());
  });
  const kinds = tableAfter('## Events');
  const effects = tableAfter('The field `effects` lists');

  it('has every kind of event with all its fields', () => {
    const common = ['n', 't', 'e', 'cause', 'effects'];
    const undocumented = new Set<string>();
    for (const event of events) {
      const documented = kinds.get(event.e) ?? new Set<string>();
      for (const field of Object.keys(event)) {
        if (!common.includes(field) && !documented.has(field)) undocumented.add(`${event.e}.${field}`);
      }
    }
    expect([...undocumented]).toEqual([]);
    expect([...new Set(events.map(({ e }) => e))].filter((e) => !kinds.has(e))).toEqual([]);
  });

  it('has every kind of effect with all its fields', () => {
    const seen = new Set<string>();
    const undocumented = new Set<string>();
    for (const effect of events.flatMap(effectsOf)) {
      const keys = Object.keys(effect);
      const key = keys.find((each) => effects.has(each)) ?? '';
      seen.add(key);
      for (const field of keys) {
        if (field !== key && effects.get(key)?.has(field) !== true) undocumented.add(`${key}.${field}`);
      }
    }
    expect([...undocumented]).toEqual([]);
    expect([...seen].sort()).toEqual([
      'clear',
      'down',
      'isolated',
      'note',
      'respond',
      'save',
      'send',
      'skipped',
      'timer',
    ]);
  });

  it('has all fields of header and footer', () => {
    const headers = tableAfter('## Header');
    const footers = tableAfter('## Footer');
    for (const record of others) {
      const table = 'schema' in record ? headers : footers;
      // None of these runs accepts a failure, has a substitute for its scenario, or was shrunk.
      const fields = [...table.keys()].filter(
        (field) => !['accept', 'substitute', 'nearby', 'origin'].includes(field),
      );
      expect(Object.keys(record).sort()).toEqual(fields.sort());
    }
    expect(others).toHaveLength(10);
  });
});
