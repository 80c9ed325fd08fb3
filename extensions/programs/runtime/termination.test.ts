import { EventEmitter } from 'node:events';
import { expect, it } from 'vitest';
import { ManualClock } from '../testing/manual-clock.ts';
import { ExitError } from './current.ts';
import type { RestartOptions } from './restart.ts';
import type { SimulatedProcess } from './simulated-process.ts';
import { Termination, runsAfter } from './termination.ts';
import type { EndNote } from './termination.ts';

/** A program on a mock kernel, whose clock logs its end and the events that it listens for. */
function start(events = '', restart?: RestartOptions['restart'], isChild = false) {
  const clock = new ManualClock();
  const note = ({ exitCode, signal }: Pick<EndNote, 'exitCode' | 'signal'>) =>
    clock.log(`end ${exitCode} ${signal ?? ''}`.trim());
  const kernel = { after: clock.after.bind(clock), note, end() {}, out: {}, host: { programs: new Map() } };
  const termination = new Termination(
    kernel as never,
    { disk: { handOver() {} } } as never,
    { restart },
    isChild ? note : null,
  );
  const process = new EventEmitter() as SimulatedProcess;
  for (const event of events.split(' '))
    process.on(event, (value: unknown) => clock.log(`${event}(${String(value)})`));
  const actions: Record<string, () => void> = {
    finish: () => termination.finish(process, true),
    stall: () => termination.finish(process, false),
    clear: () => termination.clearExitCodeIfFinished(),
    resume: () => termination.resume(),
    exit0: () => termination.exit(process, 0),
    exit3: () => termination.exit(process, 3),
    throw: () => termination.fail(process, 'e', null),
    reject: () => termination.fail(process, 'e', {}),
    unwind: () => termination.fail(process, new ExitError(), null),
    capture: () => void (termination.capture = () => clock.log('captured')),
    replace: () => termination.replace(process),
    hold: () => termination.hold(),
    release: () => termination.release(),
  };
  /** Performs actions and sends signals, and describes the outcome after 20 s. */
  const run = (steps: string): string => {
    for (const step of steps.split(' ')) (actions[step] ?? (() => termination.signal(process, step)))();
    const log = clock.run(20_000);
    const { isRestartDue: restarts, hasSucceeded: succeeds, hasFinished: finishes } = termination;
    const facts = Object.entries({ restarts, succeeds, finishes, fails: termination.takeFailure() !== null });
    return [log, ...facts.map(([name, holds]) => holds && name)].filter(Boolean).join('; ');
  };
  return { termination, process, run };
}

it.each<
  [steps: string, events: string, expected: string, restart?: RestartOptions['restart'], isChild?: boolean]
>([
  ['finish', 'exit', 'exit(0), end 0; succeeds; finishes'],
  ['finish', '', 'end 0; succeeds', undefined, true],
  ['finish resume finish finish', 'beforeExit', 'beforeExit(0), beforeExit(0), end 0; succeeds; finishes'],
  ['stall clear SIGTERM', 'SIGTERM', 'end 13; restarts'],
  ['finish clear SIGKILL', '', 'end 0; finishes'],
  ['exit3 exit0 throw', 'exit', 'exit(3), end 3', false],
  ['SIGPIPE unwind', '', ''],
  ['SIGKILL', 'SIGKILL exit', 'end 137 SIGKILL; restarts'],
  ['SIGTERM exit0', 'SIGTERM', 'SIGTERM(SIGTERM), end 0 SIGTERM; restarts'],
  ['SIGTERM exit0', 'SIGTERM', 'SIGTERM(SIGTERM), end 0; succeeds', undefined, true],
  ['SIGHUP exit0', 'SIGHUP', 'SIGHUP(SIGHUP), end 0; succeeds'],
  ['throw', 'unhandledRejection', 'end 1; restarts; fails'],
  ['throw', '', 'end 1; fails', false],
  ['throw', '', 'end 1', undefined, true],
  ['reject throw', 'unhandledRejection uncaughtException', 'unhandledRejection(e), uncaughtException(e)'],
  ['capture throw', 'uncaughtException uncaughtExceptionMonitor', 'uncaughtExceptionMonitor(e), captured'],
  ['replace', 'SIGTERM', 'SIGTERM(SIGTERM), end 137 SIGKILL@10000; restarts', false],
  ['replace', '', 'end 143 SIGTERM', '30s'],
  ['exit3 replace', '', 'end 3; restarts', false],
  ['finish clear replace', '', 'end 0; restarts; finishes'],
  ['hold exit3', '', 'end 3'],
  ['hold exit3 release', '', 'end 3; restarts', false],
  ['hold release exit3 release', '', 'end 3', false],
])('after "%s", with listeners for "%s": %s', (steps, events, expected, restart, isChild) => {
  expect(start(events, restart, isChild).run(steps)).toBe(expected);
});

it.each([
  ['exit', 'exit0', new Error(), 'exit(0), end 1; fails'],
  ['exit', 'exit3', new ExitError(), 'exit(3), end 3'],
  ['uncaughtException', 'throw', new Error(), 'exit(7), end 7; fails'],
  ['uncaughtException', 'throw', new ExitError(), ''],
])('handles a listener for %s that throws during %s: %s', (event, step, error, expected) => {
  const { process, run } = start('exit', false);
  process.on(event, () => {
    throw error;
  });
  expect(run(step)).toBe(expected);
});

it.each([
  [new Map(), '"#<Map>".'],
  [null, '"null".'],
  [5, '"5".'],
  [new Error('own'), '(Error: own'],
])('describes the reason %s of an unhandled rejection as Node does', (reason, text) => {
  const { termination, process, run } = start('uncaughtException');
  termination.fail(process, reason, {});
  expect(run('resume')).toContain(`${text})`);
});

it('tells from a note whether a program accepts requests', () => {
  const end = (exitCode: number, signal: string | null) => ({ kind: 'end', exitCode, signal });
  expect(
    [{ kind: 'start' }, end(1, null), end(0, 'SIGTERM'), end(0, null), { kind: 'log' }, null].map(runsAfter),
  ).toEqual([true, false, false, undefined, undefined, undefined]);
});
