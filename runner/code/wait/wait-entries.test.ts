import { expect, it } from 'vitest';
import type { ExecutedLine } from '../executed-lines.ts';
import type { LoggedEffect } from '../logged-effect.ts';
import { DecidingLines } from './deciding-line.ts';
import { firstStepEntries } from './first-step.ts';
import { requestEntries } from './request-branches.ts';
import type { LoggedStep } from './step-log.ts';
import type { Wait } from './wait.ts';

function stepOf(n: number, node: string, cause: string, effects: readonly LoggedEffect[]): LoggedStep {
  const signature = `${cause} ${effects.length}`;
  const taken = { node, timers: ['beat'], state: 0, input: { kind: 'timer' }, repeat: () => 0 };
  return { ...taken, n, at: n, cause, trigger: null, effects, after: 0, signature, count: 1 };
}

function lineOf(inFunction: string, action: string): ExecutedLine {
  return { file: 'node.ts', line: inFunction.length, inFunction, action, role: 'context' };
}

function waitOf(steps: readonly LoggedStep[], linesOf: Wait['linesOf']): Wait {
  return {
    steps,
    request: null,
    began: null,
    firstDropped: Infinity,
    down: [],
    since: 0,
    until: 100,
    nodes: [],
    subsystem: undefined,
    linesOf,
  };
}

it.each([
  [7, 'order request: responds done'],
  [6, 'order request: responds done to another request'],
])('tells the response to the request 7 from others (response to %i)', (request, text) => {
  const step = {
    ...stepOf(1, 'n0', 'order request', [{ kind: 'responds', name: 'done', request, payload: null }]),
    input: { kind: 'request', id: 7 },
  };
  const wait = waitOf([step], () => []);
  expect(requestEntries(wait, step, new DecidingLines(wait))).toMatchObject([{ text }]);
});

it('does not call the response to a request that the branch has sent one to another request', () => {
  const read = { kind: 'read' };
  const order = {
    ...stepOf(1, 'client', 'order request', [{ kind: 'sends', name: 'read', to: 'n0', payload: read }]),
    input: { kind: 'request', id: 7 },
  };
  const refusal = {
    ...stepOf(2, 'n0', 'read request', [{ kind: 'responds', name: 'refused', request: 8, payload: null }]),
    input: { kind: 'request', id: 8, body: read },
    trigger: order.n,
  };
  const wait = waitOf([order, refusal], () => []);
  expect(requestEntries(wait, order, new DecidingLines(wait))).toMatchObject([
    { text: 'order request → read request: responds refused' },
  ]);
});

it('locates an omission in the handler of its input, not in the helper that has built the state', () => {
  const step = stepOf(1, 'n0', 'append-response', []);
  const lastFirst = [lineOf('withRole', 'reads commit'), lineOf('onAppendResponse', 'reads term')];
  const line = new DecidingLines(waitOf([step], () => lastFirst)).ofOmission(step);
  expect(line?.inFunction).toBe('onAppendResponse');
});

it('locates a rare effect in the caller of its wrapper', () => {
  const step = stepOf(1, 'n0', 'beat timer', [{ kind: 'clears timer', name: 'beat' }]);
  const frames = ['stopBeating', 'stepDown'].map((name) => lineOf(name, 'clears timer beat'));
  frames.push(lineOf('stepDown', 'reads term'));
  const line = new DecidingLines(waitOf([step], () => frames)).ofEffect(step, 'clears timer beat');
  expect(line?.inFunction).toBe('stepDown');
});

it('locates the first step of a wait at the timer that it has set, and not at its message', () => {
  const began = stepOf(1, 'n0', 'order request', [
    { kind: 'sets timer', name: 'retry' },
    { kind: 'sends', name: 'job', to: 'n1', payload: null },
  ]);
  const lines = [lineOf('scheduleRetry', 'sets timer retry'), lineOf('forward', 'sends job')];
  const wait = { ...waitOf([began], () => lines), began };
  expect(firstStepEntries(wait, new DecidingLines(wait))).toMatchObject([{ line: lines[0] }]);
});
