// The properties of a program's process and user, and the exit codes that it accepts.
import { existsSync, readFileSync, unlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import { outcomeOf, printOutcomes } from './outcomes.lib.mjs';

for (const name of ['setuid', 'setegid', 'setgroups', 'initgroups'])
  for (const given of [[], [null], ['nobody there'], [-1], [1.5], [[{}]], ['nobody there', 'x']])
    console.log(
      name,
      outcomeOf(() => process[name](...given)),
    );

printOutcomes({
  binding: () => process.binding('nothing'),
  uptime: () => process.getBuiltinModule('os').uptime() > 0,
  'uncalled function': () => `${process.getBuiltinModule('os').type}`,
  constants: () => process.binding('constants').os.signals.SIGTERM,
  'unknown signal': () => process.kill(process.pid, 'SIGNOTHING'),
  'signal 0': () => process.kill(process.pid, 0),
  'own group': () => process.kill(0, 0),
  'env file': () => process.loadEnvFile(7),
  'report to': () => (process.report.directory = 7),
  'report of': () => process.report.getReport(7),
  'report on': () => (process.report.signal = 'SIGNOTHING'),
  'source maps': () => process.setSourceMapsEnabled(1),
});

const name = process.report.writeReport(`/tmp/report-${process.pid}.json`, new Error('for the report'));
const { header, javascriptStack } = JSON.parse(readFileSync(name, 'utf8'));
console.log(existsSync(name), header.trigger, header.processId === process.pid, javascriptStack.message);
unlinkSync(name);

const kill = process._kill;
process._kill = (pid, signal) => console.log(pid === process.pid, signal) ?? 0;
process.kill(process.pid, 'SIGHUP');
process._kill = kill;

const server = createServer().listen(0, '127.0.0.1', () => {
  console.log(
    process._getActiveHandles().includes(server),
    process.getActiveResourcesInfo().includes('TCPServerWrap'),
  );
  server.close();
  // Packages that clean up at exit hook in here.
  const { reallyExit } = process;
  process.reallyExit = (code) => {
    console.log('ends with', code);
    Reflect.apply(reallyExit, process, [5]);
  };
  process.on('exit', (code) => console.log('exit', code));
  process.exit(3);
});
