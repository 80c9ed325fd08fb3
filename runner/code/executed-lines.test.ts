import { expect, it } from 'vitest';
import type { Subsystem } from '../../sim/index.ts';
import { functionOf } from '../host/stack-locations.ts';
import { executedLines } from './executed-lines.ts';
import type { TakenStep } from './taken-steps.ts';

type Outbox = Parameters<TakenStep['repeat']>[2];

const STATE = { term: 1, vote: null as string | null, peers: [{ match: 4 }] as const };

/** The lines of a step, each with the name of its function. Only functions whose names begin with `on` count. */
function linesOf(repeat: TakenStep['repeat'], subsystem?: Partial<Subsystem>): string[] {
  const step = { node: 'a', timers: ['election', 'gossip'], state: STATE, input: { term: 2 }, repeat };
  const sourceOf = (frame: string) => {
    const file = functionOf(frame.replace(/ \[as \w+\]/, '')) ?? '';
    return file.startsWith('on') ? { file, line: 1 } : null;
  };
  const onlyTheCaller = () => executedLines(step, subsystem as Subsystem, sourceOf);
  return onlyTheCaller().map(({ file, action, role }) => `${file} ${action}: ${role}`);
}

it('takes the effects outside the subsystem for context', () => {
  const onStep: TakenStep['repeat'] = (_state, _input, out) => {
    out.send(1, { kind: 'vote' });
    out.send(1, {});
    out.setTimer(0, 1, 1);
    out.clearTimer('gossip');
    out.save(1);
    throw new Error('a bug');
  };
  expect(linesOf(onStep, { timers: ['election'], includes: ({ kind }) => kind === 'vote' })).toEqual([
    'onStep sends vote: effect',
    'onStep sends a message: context',
    'onStep sets timer election: effect',
    'onStep clears timer gossip: context',
    'onStep saves: effect',
    'onStep throws: effect',
  ]);
});

it('attributes an effect to its three innermost callers', () => {
  const onLevel = (level: number, out: Outbox): void => (level === 1 ? out.save(1) : onLevel(level - 1, out));
  expect(linesOf((_state, _input, out) => onLevel(4, out)).map((line) => line.split(': ')[1])).toEqual([
    'effect',
    'effect',
    'effect',
    'context',
  ]);
});

it('takes reads of the input and of replaced values for decisions, the last one first', () => {
  const onStep = (state: typeof STATE, input: { term: number }) => ({
    peers: [{ match: state.peers[0].match }],
    vote: state.vote ?? 'b',
    term: Math.max(state.term, input.term),
  });
  expect(linesOf(onStep)).toEqual([
    'onStep reads input.term: decision',
    'onStep reads state.term: decision',
    'onStep reads state.vote: decision',
    'onStep reads peers[0].match: context',
    'onStep reads state.peers[0]: context',
    'onStep reads state.peers: context',
  ]);
});

it('leaves out the reads of a step that behaves differently when they are watched', () => {
  const onStep = (state: typeof STATE, _input: unknown, out: Outbox) =>
    state.peers === STATE.peers && out.save(1);
  expect(linesOf(onStep)).toEqual(['onStep saves: effect']);
});

it('tells the reads of two functions apart, although their steps share the known readers', () => {
  const readers = new Map();
  const sourceOf = (frame: string) => ({ file: functionOf(frame) ?? '', line: 1 });
  const readerOf = (repeat: TakenStep['repeat']) =>
    executedLines(
      { node: 'a', timers: [], state: STATE, input: null, repeat },
      undefined,
      sourceOf,
      readers,
    )[0]?.file;
  const onVote = (state: typeof STATE) => state.term;
  const onAppend = (state: typeof STATE) => state.term;

  expect(readerOf(onVote)).toContain('onVote');
  expect(readerOf(onAppend)).toContain('onAppend');
});
