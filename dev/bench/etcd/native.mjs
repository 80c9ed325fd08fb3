import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as client from '../../../examples/etcd/client.ts';
import { configurationOf } from '../../../examples/etcd/configuration.ts';
import { MEMBERS } from '../../../examples/etcd/gateway.ts';
import { descendantsCpuMs } from '../applications/tree-cpu.ts';
import system from './calm.mjs';

/*
 * Makes the calls of seed 1 on real processes of etcd, in real time, and prints their cost as JSON. The arguments are
 * the members' loopback addresses. `ETCD_SERVER` is the executable, and `CHAOS_SECONDS` the length of the workload.
 */

const { plan, span } = system.generate(1, Number(process.env.CHAOS_SECONDS) * 1e6);
const folder = mkdtempSync(join(tmpdir(), 'lockstep-etcd-'));
const cpuMs = () => descendantsCpuMs() + (process.cpuUsage().user + process.cpuUsage().system) / 1000;
const [cpuBefore, started] = [cpuMs(), performance.now()];

const servers = MEMBERS.map((name) => {
  const file = join(folder, `${name}.yaml`);
  const settings = {
    'data-dir': join(folder, name),
    'listen-peer-urls': `http://${name}:2380`,
    'listen-client-urls': `http://${name}:2379`,
  };
  writeFileSync(file, configurationOf(name, MEMBERS, settings));
  return spawn(process.env.ETCD_SERVER, [file], { env: { GOGC: '400' }, stdio: 'ignore' });
});
process.on('exit', () => {
  for (const server of servers) server.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

const calls = Promise.allSettled(
  plan.requests.map(({ at, body }) => sleep(at / 1000).then(() => client[body.call](...(body.with ?? [])))),
);
const [outcomes] = await Promise.all([calls, sleep((span.chaos + span.recovery) / 1000)]);
const failed = outcomes.filter(({ status }) => status === 'rejected');
if (failed.length > outcomes.length / 10)
  throw new Error(`${failed.length} calls fail`, { cause: failed[0].reason });
const cost = { cpuMs: cpuMs() - cpuBefore, realMs: performance.now() - started };
process.stdout.write(JSON.stringify(cost), () => process.exit());
