// How timers and child processes are cancelled, and which options they refuse.
import { spawn } from 'node:child_process';
import { getEventListeners, once } from 'node:events';
import timers from 'node:timers/promises';
import { printResults, resultOf } from './outcomes.lib.mjs';

const waits = {
  timeout: (options) => timers.setTimeout(1, 'value', options),
  immediate: (options) => timers.setImmediate('value', options),
  scheduler: (options) => timers.scheduler.wait(1, options),
  async interval(options) {
    const values = [];
    for await (const value of timers.setInterval(1, 'value', options)) if (values.push(value) === 2) break;
    return values;
  },
};

for (const [name, wait] of Object.entries(waits)) {
  const [unused, used] = [new AbortController(), new AbortController()];
  const options = [
    undefined,
    null,
    { ref: 1 },
    { signal: null },
    { signal: {} },
    { signal: AbortSignal.abort() },
    { signal: unused.signal },
    { signal: used.signal },
  ];
  const results = Promise.all(options.map((each) => resultOf(() => wait(each))));
  used.abort();
  console.log(name, (await results).join(), getEventListeners(unused.signal, 'abort').length);
}

const stateOf = (timer) => [timer._destroyed, timer.hasRef(), timer._idleTimeout, timer._repeat];
const never = () => console.log('fired');
for (const [set, clear] of [
  [setTimeout, (timer) => clearTimeout(Number(timer))],
  [setInterval, (timer) => clearInterval(String(timer))],
  [setImmediate, clearImmediate],
]) {
  const timer = set(never, 2);
  console.log(
    JSON.stringify([
      stateOf(timer),
      stateOf(timer.unref()),
      stateOf(timer.ref()),
      clear(timer),
      stateOf(timer),
    ]),
  );
}

/** Returns the events of a child that would run for a minute. */
async function eventsOfChild(options, act) {
  const child = spawn(process.execPath, ['-e', 'setTimeout(() => {}, 60_000)'], {
    stdio: 'ignore',
    ...options,
  });
  const events = [];
  for (const name of ['error', 'exit'])
    child.on(name, (...values) => events.push(name, ...values.map((value) => value?.code ?? value)));
  const closed = new Promise((resolve) => child.on('close', resolve));
  events.push(await act?.(child));
  await closed;
  return [...events, child.killed, child.signalCode, child.kill()];
}

const stop = new AbortController();
await printResults({
  unreferenced: () =>
    void [timers.setTimeout(60_000, 1, { ref: false }), timers.setInterval(60_000, 1, { ref: false }).next()],
  badScheduler: () => timers.scheduler.yield.call({}),
  timeout: () => eventsOfChild({ timeout: 1, killSignal: 'SIGKILL' }),
  abortedBefore: () => eventsOfChild({ signal: AbortSignal.abort() }),
  aborted: () =>
    eventsOfChild({ signal: stop.signal, killSignal: 9 }, (child) =>
      once(child, 'spawn').then(() => stop.abort()),
    ),
  killed: () =>
    eventsOfChild({}, async (child) => [
      child.killed,
      await resultOf(() => child.kill('none')),
      child.kill(0),
      child.kill('sigkill'),
    ]),
});
