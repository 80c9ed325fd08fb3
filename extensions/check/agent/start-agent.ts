import { syncBuiltinESMExports } from 'node:module';
import { restoreLaunch } from './launch/redirect-launch.ts';
import type { AgentApi, AgentSettings, HubApi } from './messages/messages.ts';
import type { Agent } from './agent.ts';
import { ChildProcesses } from './child-processes.ts';
import { RunnerClock } from './clock.ts';
import { CopyServer } from './copy-server.ts';
import { CrashGuard } from './crashes.ts';
import { divertAddons } from './effects/addons.ts';
import { dropDatagrams } from './effects/datagrams.ts';
import { Files } from './effects/files.ts';
import { guardOtherProcesses } from './effects/other-processes.ts';
import { renameAcrossOverlays } from './renames.ts';
import { installFrameworkHooks } from './frameworks.ts';
import { connectToHub, identify } from './hub-link.ts';
import { Isolation } from './isolation.ts';
import { NativeClients } from './native-clients.ts';
import { OwnServers } from './own-servers.ts';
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
  const isolation = new Isolation();
  const work = new PendingWork();
  const clock = new RunnerClock();
  const processWork = new ProcessWork(work);
  const runner = new TestRunner();
  const copies = new CopyServer(settings.token);
  const api: AgentApi = {
    useLayer(name) {
      isolation.layer = name;
    },
    async pause(role) {
      clock.pause();
      if (role === 'bystander') return;
      clock.isServing = role === 'service';
      if (role === 'service') {
        await isolation.settle();
        work.start();
      }
      isolation.begin();
    },
    async resume(role) {
      if (role === 'service') {
        await isolation.settle();
        clock.isServing = false;
        copies.clear();
        work.stop();
      }
      if (role !== 'bystander') isolation.end();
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
  const servers = new OwnServers(settings.serverFolder);
  const agent: Agent = { settings, identity, isolation, servers, work, hub };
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
    { copies, work },
  );
  const files = new Files(agent);
  const native = new NativeClients(agent);

  clock.install(isVitest ? 'vitest' : isMocha ? 'mocha' : null);
  for (const part of [
    files,
    processWork,
    runner,
    testFiles,
    crashes,
    new Sockets(agent, crashes, native),
    requests,
    native,
    new ChildProcesses(agent, native),
  ])
    part.install();
  dropDatagrams(agent);
  guardOtherProcesses(agent);
  divertAddons(files);
  renameAcrossOverlays();
  installFrameworkHooks(requests);
  syncBuiltinESMExports();
}
