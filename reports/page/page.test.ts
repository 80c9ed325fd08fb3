import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { SECOND, always, createWorld, defineSystem } from '../../sim/index.ts';
import type { Process, ProcessTypes, TraceSink } from '../../sim/index.ts';
import { decodeRun } from './decoded-run.ts';
import type { DecodedRun } from './decoded-run.ts';
import { plainAt, valueAt } from './decoded-state.ts';
import { effectsOfEvent, inFlight } from './event-effects.ts';
import { NO_FILTER, filteredEvents } from './event-filter.ts';
import type { PageRun } from './page-data.ts';
import { pageFile, withRun } from './page-file.ts';
import { RunRecorder } from './run-recorder.ts';
import { storyOf } from './story.ts';
import { stepAt } from './testing/scripted-run.ts';

const HOSTILE = `</script><img src=x onerror="alert(1)">\u2028`;

interface Types {
  State: { readonly heard: readonly string[]; readonly last?: string };
  Durable: string;
  Message: string;
  Request: string;
  Response: string;
  Note: never;
}

/** Forwards each request, and remembers the messages that it has received. */
const member: Process<Types> = {
  timers: [],
  start: () => ({ heard: [] }),
  step(state, input, _now, out) {
    if (input.kind === 'request') out.send(1, input.body);
    return input.kind === 'receive' ? { heard: [...state.heard, input.message], last: HOSTILE } : state;
  },
};

const system = defineSystem({
  nodes: { ann: member, bob: member },
  properties: [
    always<Types['State']>('bob hears little', (world) => (world.state('bob')?.heard.length ?? 0) < 3),
  ],
});

const RUN: PageRun = {
  role: 'found',
  scenario: HOSTILE,
  seed: 1,
  verdict: 'violated',
  hash: '',
  virtualMicros: 0,
  faultCount: 0,
  requestCount: 3,
  violation: null,
  steps: [],
  checklist: [],
  rerun: null,
  replay: null,
};

/** Makes a run, with or without a recorder. */
function made(recorder: RunRecorder<ProcessTypes> | null): string {
  const requests = ['one', 'two', 'three'].map((body, at) => ({ at: SECOND * (at + 1), node: 'ann', body }));
  const input = { ...system.generate(1), plan: { faults: [], requests } };
  const spec = system.build(input, true);
  const trace: TraceSink = {
    event(event) {
      recorder?.event(event);
      return true;
    },
  };
  const world = createWorld(recorder === null ? spec : { ...spec, trace, watch: recorder.watch });
  while (world.step());
  return world.result().hash;
}

function page(): string {
  const recorder = new RunRecorder();
  made(recorder);
  const recorded = recorder.finish();
  const violation = {
    property: 'bob-hears-little',
    sentence: '',
    message: '',
    expected: '',
    seen: '',
    nodes: ['bob'],
    event: recorded.head.eventCount,
    waitingFor: null,
  };
  return pageFile(
    'const viewer = "</script>";',
    { ...RUN, violation, steps: [stepAt(violation.event, 'bob')] },
    recorded,
  );
}

function decoded(text: string): DecodedRun {
  const [, data = ''] = /data-run="found">([^<]*)</.exec(text) ?? [];
  return decodeRun(new Uint8Array(gunzipSync(Uint8Array.fromBase64(data))));
}

describe('the HTML report of a run', () => {
  it('is recorded without changing the run', () => {
    expect(made(new RunRecorder())).toBe(made(null));
  });

  it('has every event with its cause and its effects', () => {
    const run = decoded(page());
    const arrival = run.event(run.eventCount);
    expect(arrival).toMatchObject({ kind: 'deliver', text: 'receives three from ann', node: 1, from: 0 });
    expect(run.event(arrival.cause).text).toBe('receives request three from the workload');
    expect([...effectsOfEvent(run, arrival.cause)]).toEqual([arrival.n]);
    expect(inFlight(run, arrival.cause, 9)).toEqual([arrival.n]);
    expect(inFlight(run, arrival.n, 9)).toEqual([]);
  });

  it('has the states of all nodes at any moment', () => {
    const run = decoded(page());
    const [, bob] = run.states;
    if (bob === undefined) throw new Error('bob has no states');
    const second = valueAt(bob, ['state', 'heard', '1']);
    const heard = filteredEvents(run, { ...NO_FILTER, words: 'bob receives two from ann' }).at(-1) ?? 0;
    expect([heard - 1, heard, run.eventCount].map((event) => plainAt(second, event))).toEqual([
      null,
      'two',
      'two',
    ]);
    expect(plainAt(valueAt(bob, ['state', 'last']), run.eventCount)).toBe(HOSTILE);
  });

  it('includes the causal chain to the violation', () => {
    const story = storyOf(decoded(page()));
    expect(story?.steps.at(-1)).toMatchObject({
      isViolation: true,
      event: { text: 'receives three from ann' },
    });
    expect(story?.steps.at(-1)?.sentBy?.text).toBe('receives request three from the workload');
    expect(story?.nodes).toEqual([0, 1]);
  });

  it('keeps names and values out of its markup', () => {
    const text = page();
    expect(text).not.toContain('<img');
    expect(text).not.toContain('\u2028');
    expect(text.match(/<\/script>/g)).toHaveLength(2);
  });

  it('can also hold the shrunk run', () => {
    const recorder = new RunRecorder();
    made(recorder);
    const text = withRun(page(), { ...RUN, role: 'shrunk' }, recorder.finish());
    expect(text).toContain('data-run="found"');
    expect(text).toContain('data-run="shrunk"');
  });
});
