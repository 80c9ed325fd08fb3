import { expect, it } from 'vitest';
import { logsOfCode } from '../testing/in-program.ts';

it('runs the main module with async id 1, and does not destroy an interval that still repeats', async () => {
  const logs = await logsOfCode(`
    const { createHook, executionAsyncId, triggerAsyncId } = require('async_hooks');
    console.log(executionAsyncId(), triggerAsyncId());
    const delays = new Map();
    createHook({
      init: (id, type, trigger, timer) => type === 'Timeout' && delays.set(id, timer._idleTimeout),
      destroy: (id) => delays.has(id) && console.log('destroyed', delays.get(id)),
    }).enable();
    setInterval(() => {}, 300);
    setTimeout(() => console.log('triggered by', triggerAsyncId()), 100);`);
  expect(logs).toEqual(['1 0', 'triggered by 1', 'destroyed 100']);
});

it("hides a child's resources and channel messages from its parent", async () => {
  const logs = await logsOfCode(`
    require('async_hooks').createHook({ init: (id, type) => /^Own/.test(type) && console.log(type) }).enable();
    require('diagnostics_channel').subscribe('child_process', (message) => console.log(message.process.spawnargs[2] ? 'spawned' : 'foreign'));
    const start = (name, code) =>
      \`new (require('async_hooks').AsyncResource)('\${name}'); require('child_process').spawn('node', ['-e', \${JSON.stringify(code)}])\`;
    eval(start('OwnParent', start('OwnChild', '')));`);
  expect(logs).toEqual(['OwnParent', 'spawned']);
});
