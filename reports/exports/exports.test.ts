import { describe, expect, it } from 'vitest';
import { SECOND, always, createWorld, defineSystem } from '../../sim/index.ts';
import type { Process, SystemInput, TraceSink } from '../../sim/index.ts';
import { decodeRecorded } from '../page/page-file.ts';
import type { DecodedRun } from '../page/decoded-run.ts';
import type { PageRun } from '../page/page-data.ts';
import { RunRecorder } from '../page/run-recorder.ts';
import { MAX_CHARACTERS, mermaidDiagram } from './mermaid-diagram.ts';
import { perfettoTrace } from './perfetto-trace.ts';
import { shivizLog } from './shiviz-log.ts';

/** A text with characters that are special in HTML, Mermaid, ShiViz and JSON. */
const HOSTILE = 'a b\n{"x":1} end; %% #35; <img src=x>';

interface Types {
  State: number;
  Durable: never;
  Message: string;
  Request: string;
  Response: never;
  Note: never;
}

/** Sends each request to the other node, and each message that it receives back once. */
const member: Process<Types> = {
  timers: [],
  start: () => 0,
  step(count, input, _now, out) {
    if (input.kind === 'request') out.send(1, input.body);
    if (input.kind === 'receive' && input.from === 0) out.send(0, `again ${input.message}`);
    return count + 1;
  },
};

const system = defineSystem({
  nodes: { [HOSTILE]: member, bob: member },
  properties: [always<number>('true', () => true)],
});

/** Returns a run with the given number of requests and a crash in the middle. */
function runOf(requestCount: number, text = HOSTILE): DecodedRun {
  const requests = Array.from({ length: requestCount }, (_, at) => {
    return { at: SECOND + at * 1_000, node: HOSTILE, body: `${text} ${at}` };
  });
  const faults = [{ at: SECOND + 1_500, fault: { kind: 'crash', node: 'bob', for: 10 } as const }];
  const input: SystemInput = { ...system.generate(1), plan: { faults, requests } };
  const recorder = new RunRecorder();
  const trace: TraceSink = {
    event(event) {
      recorder.event(event);
      return true;
    },
  };
  const world = createWorld({ ...system.build(input, true), trace, watch: recorder.watch });
  while (world.step());
  const run: PageRun = {
    role: 'found',
    scenario: 'x',
    seed: 1,
    verdict: 'passed',
    hash: '',
    virtualMicros: 0,
    faultCount: 1,
    requestCount,
    violation: null,
    chain: [],
    checked: [],
    rerun: null,
    replay: null,
  };
  return decodeRecorded(run, recorder.finish());
}

describe('a run in the format of another tool', () => {
  it('has a Perfetto flow for each message, with a unique id and a slice at both ends', () => {
    interface Entry {
      readonly ph: string;
      readonly id?: number;
      readonly pid: number;
      readonly tid: number;
      readonly ts: number;
      readonly dur?: number;
    }
    const run = runOf(3);
    const { traceEvents } = JSON.parse(perfettoTrace(run)) as { traceEvents: readonly Entry[] };
    const of = (ph: string): readonly Entry[] => traceEvents.filter((entry) => entry.ph === ph);
    const [starts, ends] = [of('s'), of('f')];
    const messages = Array.from({ length: run.eventCount }, (_, i) => run.event(i + 1)).filter(
      ({ kind }) => kind === 'deliver',
    );
    expect(messages.length).toBeGreaterThan(2);
    expect(ends.map(({ id }) => id)).toEqual(messages.map(({ n }) => n));
    expect(starts.map(({ id }) => id)).toEqual(ends.map(({ id }) => id));
    for (const { pid, tid, ts } of [...starts, ...ends]) {
      const around = of('X').filter((slice) => slice.pid === pid && slice.tid === tid);
      expect(around.some((slice) => slice.ts <= ts && ts <= slice.ts + (slice.dur ?? 0))).toBe(true);
    }
    expect(of('b')).toHaveLength(1);
    expect(of('e')).toHaveLength(1);
  });

  it('has vector clocks for ShiViz that grow by one at each host and follow every message', () => {
    const lines = shivizLog(runOf(3)).trimEnd().split('\n');
    expect(lines.length % 2).toBe(0);
    const own = new Map<string, number>();
    let heard = 0;
    for (let i = 1; i < lines.length; i += 2) {
      const [, host = '', clock = ''] = /^(\S+) (\{.*\})$/.exec(lines[i] ?? '') ?? [];
      const times = JSON.parse(clock) as Readonly<Record<string, number>>;
      expect(times[host]).toBe((own.get(host) ?? 0) + 1);
      own.set(host, times[host] ?? 0);
      // A clock never runs ahead of the events that have happened at another host.
      for (const [other, time] of Object.entries(times))
        expect(time).toBeLessThanOrEqual(own.get(other) ?? 0);
      if (Object.keys(times).length > 1) heard += 1;
    }
    expect(heard).toBeGreaterThan(2);
  });

  it('escapes all names and values in a Mermaid diagram', () => {
    const diagram = mermaidDiagram(runOf(3));
    const line =
      /^(?:sequenceDiagram| {2}participant n\d as [^#;\n<>{}%]*(?:#\d+;[^#;\n<>{}%]*)*| {2}(?:Note over n\d(?:,n\d)?|n\d->>n\d): [^#;\n<>{}%]*(?:#\d+;[^#;\n<>{}%]*)*)$/;
    for (const each of diagram.trimEnd().split('\n')) expect(each).toMatch(line);
    expect(diagram).not.toMatch(/\bend\b/);
    expect(diagram).toContain('n0->>n1: ');
  });

  it('truncates the labels of a Mermaid diagram to 120 characters', () => {
    const labels = mermaidDiagram(runOf(1, 'long '.repeat(40))).match(/(?<=: ).*/g) ?? [];
    expect(Math.max(...labels.map((label) => label.replace(/#\d+;/g, '?').length))).toBe(120);
  });

  it('keeps only the end of a long run in a Mermaid diagram, whose size is limited', () => {
    const diagram = mermaidDiagram(runOf(2_000));
    expect(diagram.length).toBeLessThanOrEqual(MAX_CHARACTERS);
    expect(diagram.length).toBeGreaterThan(MAX_CHARACTERS * 0.8);
    expect(diagram).toMatch(/Note over n0,n1: after [\d,]+ other events\n/);
    expect(diagram).toMatch(/again .* 1999/);
  });
});
