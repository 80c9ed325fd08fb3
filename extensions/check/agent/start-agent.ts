import { syncBuiltinESMExports } from 'node:module';
import { restoreLaunch } from './launch/redirect-launch.ts';
import type { AgentApi, AgentSettings, HubApi } from './messages/messages.ts';
import type { Agent } from './agent.ts';
import { ChildProcesses } from './child-processes.ts';
import { RunnerClock } from './clock.ts';
import { CopyServer } from './copy-server.ts';
import { CrashGuard } from './crashes.ts';
import { watchAddons } from './effects/addons.ts';
import { dropDatagrams } from './effects/datagrams.ts';
import { Files } from './effects/files.ts';
import { Memory } from './effects/memory.ts';
import { guardOtherProcesses } from './effects/other-processes.ts';
import { installFrameworkHooks } from './frameworks.ts';
import { connectToHub, identify } from './hub-link.ts';
import { Isolation } from './isolation.ts';
import { NativeClients } from './native-clients.ts';
import { PendingWork } from './pending-work.ts';
import { ProcessWork } from './process-work.ts';
import { Requests } from './requests.ts';
import { takeRunFiles } from './run-files.ts';
import { Sockets } from './sockets.ts';
import { findSources } from './stacks.ts';
import { TestFiles, isNodeTestMain } from './test-files.ts';
import { TestRunner } from './test-runner.ts';

/** Installs the agent in a process or a thread of the tests, before any of their code runs. */
export function start(settings: AgentSettings): void {
  restoreLaunch(process);
  const identity = identify();
  const memory = new Memory();
  const isolation = new Isolation(() => memory.timers.isInSuspectJob);
  const work = new PendingWork();
  const clock = new RunnerClock();
  const processWork = new ProcessWork(work);
  const runner = new TestRunner();
  const copies = new CopyServer(settings.token);
  const api: AgentApi = {
    addServers(servers) {
      for (const server of servers) isolation.addServer(server);
    },
    useLayer(name) {
      isolation.layer = name;
    },
    async pause(role) {
      clock.pause();
      if (role === 'bystander') return;
      clock.isServing = role === 'service';
      if (role === 'service') {
        await requests.finishHeld();
        // What the request has queued for a short timer is sent before the experiments.
        await isolation.settle(memory.timers.longestShortDelay);
        work.start();
      }
      isolation.begin();
      memory.beginExperiments(isolation.runsOtherTests());
    },
    async resume(role) {
      if (role === 'service') {
        await isolation.settle();
        clock.isServing = false;
        copies.clear();
        work.stop();
      }
      if (role !== 'bystander') {
        memory.endExperiments();
        isolation.end();
      }
      clock.resume();
    },
    findSources,
    takeRunFiles,
    isIdle: (query) => work.isIdle(query),
    hasReceived: (request) => copies.hasReceived(request),
    status: (horizonMs) => ({
      pid: process.pid,
      pending: processWork.pending(horizonMs),
      tests: runner.tests,
    }),
    exit: () => runner.exit(),
    releaseConnections: () => crashes.pooledClients.evict(),
    ping() {},
  };
  const hub = connectToHub<HubApi>(settings.hubPort, api, {
    purpose: 'control',
    token: settings.token,
    ...identity,
  });
  const agent: Agent = { settings, identity, isolation, memory, work, hub };
  const script = process.argv[1] ?? '';
  const isVitest =
    /vitest|tinypool/.test(script) || (identity.worker === identity.agent && 'VITEST' in process.env);
  const isMocha = /mocha/.test(script);
  const runsTests = (): boolean =>
    isVitest ||
    isMocha ||
    identity.worker === identity.agent ||
    /jest|\b(?:test|spec)s?\b[^/]*$/.test(script);
  isolation.runsOtherTests = () => !clock.isServing && (runsTests() || isNodeTestMain());
  const crashes = new CrashGuard(agent, runsTests);
  const testFiles = new TestFiles((event) => void hub.call('testFile', event));
  const requests = new Requests(
    {
      begin(line) {
        testFiles.beforeRequest();
        return hub.call('begin', line);
      },
      end: (ended) => hub.call('end', ended),
    },
    { copies, work, collections: memory.collections, records: memory.records },
  );
  const files = new Files(agent);
  const native = new NativeClients(agent);

  // The clock looks at the direct caller of a timer function, so its patch must be the outer one.
  memory.install(() => void hub.call('withheld', 'timeouts'));
  clock.install(isVitest ? 'vitest' : isMocha ? 'mocha' : null);
  for (const part of [
    files,
    processWork,
    runner,
    testFiles,
    crashes,
    new Sockets(agent, crashes),
    requests,
    native,
    new ChildProcesses(agent, native),
  ])
    part.install();
  dropDatagrams(agent);
  guardOtherProcesses(agent);
  watchAddons(agent, files);
  installFrameworkHooks(requests);
  syncBuiltinESMExports();
}
