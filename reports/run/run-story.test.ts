import { describe, expect, it } from 'vitest';
import { SECOND } from '../../sim/index.ts';
import type { Narrator, StoryEntry, TraceEvent } from '../../sim/index.ts';
import { vocabularyOf } from '../text/vocabulary.ts';
import { Storyteller } from './run-story.ts';

type Fields = Readonly<Record<string, unknown>>;

const noted = (node: string, note: StoryEntry | null): Fields => ({ e: 'timer', node, effects: [{ note }] });

/** A note is its own entry. A node that has noted `won` is the boss, and one that has noted `waits` still does. */
function narrator(): Narrator {
  const latest = new Map<string, string>();
  return {
    entries(note: StoryEntry | null, node) {
      if (note !== null) latest.set(node, note.text);
      return note === null ? [] : [note];
    },
    onReset: (node) => void latest.delete(node),
    roleOf: (node) => (latest.get(node) === 'won' ? 'the boss' : undefined),
    unfinished: (at) =>
      [...latest].flatMap(([node, text]) =>
        text === 'waits' ? [{ node, text: `still waits at ${at / SECOND}` }] : [],
      ),
  };
}

/** Tells events, each given with its time in seconds. */
function storyOf(...events: (readonly [seconds: number, fields: Fields])[]) {
  const storyteller = new Storyteller(vocabularyOf({ story: narrator }));
  for (const [at, [seconds, fields]] of events.entries())
    storyteller.add({ n: at + 1, t: seconds * SECOND, ...fields } as TraceEvent);
  const { lines, omitted } = storyteller.story();
  return { lines: lines.map(({ nodes, text }) => `${nodes.join()}: ${text}`), omitted: omitted.length };
}

describe('the story of a run', () => {
  it('has faults, restarts and the notes that the system has words for', () => {
    const fault = { kind: 'crash', node: 'ann' };
    const { lines } = storyOf(
      [0, { e: 'start', node: 'ann', disk: 'blank' }],
      [1, { e: 'fault', fault, effects: [{ down: 'ann' }] }],
      [2, { e: 'fault', fault, effects: [{ skipped: 'nobody' }] }],
      [3, noted('bob', null)],
      [4, noted('bob', { text: 'took over' })],
      [5, { e: 'start', node: 'ann', disk: 'durable' }],
    );
    expect(lines).toEqual(['ann: crash ann', 'bob: took over', 'ann: restarted']);
  });

  it('names the role that a node had when a fault hit it', () => {
    const crash = { e: 'fault', fault: { kind: 'crash', node: 'ann' }, effects: [{ down: 'ann' }] };
    const { lines } = storyOf([1, noted('ann', { text: 'won' })], [2, crash], [3, crash]);
    expect(lines).toEqual(['ann: won', 'ann: crash ann (ann was the boss)', 'ann: crash ann']);
  });

  it('names the role of a node that a trigger has taken down', () => {
    const { lines } = storyOf([
      1,
      { e: 'timer', node: 'ann', effects: [{ note: { text: 'won' } }, { down: 'ann' }] },
    ]);
    expect(lines).toEqual(['ann: won', 'ann: went down (ann was the boss)']);
  });

  it('passes a change of role to the narrator', () => {
    const { lines } = storyOf([1, { e: 'timer', node: 'ann', effects: [{ role: 'boss', text: 'won' }] }]);
    expect(lines).toEqual(['ann: won']);
  });

  it('ends with what is unfinished at the last event', () => {
    const { lines } = storyOf(
      [1, noted('ann', { text: 'waits' })],
      [7, noted('bob', { node: 'eve', text: 'left' })],
    );
    expect(lines).toEqual(['ann: waits', 'eve: left', 'ann: still waits at 7']);
  });

  it('gives one line to nodes that do the same within 3 s', () => {
    const entry = { text: 'warned' };
    const { lines } = storyOf([1, noted('ann', entry)], [4, noted('bob', entry)], [5, noted('eve', entry)]);
    expect(lines).toEqual(['ann,bob: warned', 'eve: warned']);
  });

  it('gives each entry whose time matters its own line', () => {
    const entry = { text: 'warned', isTimed: true };
    const { lines } = storyOf([1, noted('ann', entry)], [2, noted('bob', entry)]);
    expect(lines).toEqual(['ann: warned', 'bob: warned']);
  });

  it('does not tell a restart before its crash', () => {
    const start = (node: string) => ({ e: 'start', node, disk: 'durable' });
    const crash = { e: 'fault', fault: { kind: 'crash', node: 'bob' } };
    const { lines } = storyOf([1, start('ann')], [2, crash], [3, start('bob')]);
    expect(lines).toEqual(['ann: restarted', 'bob: crash bob', 'bob: restarted']);
  });

  it('tells a fact that every node logs only once', () => {
    const entry = { text: 'committed', once: 'entry 1' };
    expect(storyOf([1, noted('ann', entry)], [9, noted('bob', entry)]).lines).toEqual(['ann: committed']);
  });

  it.each([
    [59, 0],
    [60, 60],
  ])('with %i details and one other line omits %i', (details, omitted) => {
    const events = Array.from(
      { length: details },
      (_, n) => [n, noted('ann', { text: `${n}`, isDetail: true })] as const,
    );
    const story = storyOf(...events, [99, noted('ann', { text: 'won' })]);
    expect(story.omitted).toBe(omitted);
    expect(story.lines).toHaveLength(details + 1 - omitted);
  });
});
