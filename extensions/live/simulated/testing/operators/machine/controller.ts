import { writeFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import { hostname } from 'node:os';
import { buffer } from 'node:stream/consumers';
import type { CommandHost } from '../../../../../../cli/command-host.ts';
import type { ListedMember } from '../../../../../../core/controller/viewing/member-list-types.ts';
import { readLiveConfig } from '../../../../commands/read-live-config.ts';
import { RunningController, recoverController } from '../../../../index.ts';
import type { LiveControllerConfig } from '../../../../index.ts';
import { CERTIFICATES } from '../../certificates.generated.ts';
import { PEER_PORT, WEB_PORT } from '../../deployment.ts';
import type { Service, Swap } from '../service.ts';
import { DATA, serveShell } from './shell.ts';

/* A machine with a controller, which reads its settings from a file as `lockstep controller` does. */

const REQUEST_MS = 3_000;
const agent = new Agent({ ...CERTIFICATES['operator'], rejectUnauthorized: false, keepAlive: true });

function configOf({ name, machines }: Service, joins: boolean): LiveControllerConfig {
  const hosts = Object.values(machines);
  const addressOf = (host: string): string => `tls:${host}:${PEER_PORT}`;
  const seeds = [...new Set(hosts)].filter((host) => host !== hostname()).map(addressOf);
  const web = { interface: `0.0.0.0:${WEB_PORT}`, address: `${hostname()}:${WEB_PORT}` };
  const file = {
    v: 3,
    identity: { cert: `${name}.pem`, key: `${name}.key`, ca: 'ca.pem' },
    // Fewer heartbeats make a run cheaper.
    cluster: {
      dataDir: DATA,
      heartbeatTimeout: '2s',
      electionTimeout: '2s',
      leaderLeaseTimeout: '2s',
      heartbeatInterval: '600ms',
    },
    ctrl: { listener: addressOf('0.0.0.0'), options: { advertiseAddress: addressOf(hostname()) } },
    ...((seeds.length > 0 || !joins) && { discovery: { seeds, bootstrapExpect: joins ? 0 : hosts.length } }),
    controller: { forwarding: true },
    web: [{ name: 'clients', bindPoints: [web], apis: [{ binding: 'fabric' }] }],
  };
  writeFileSync('ctrl.yml', JSON.stringify(file));
  return readLiveConfig('ctrl.yml', { directory: process.cwd(), environment: {} } as CommandHost);
}

/** Sends a request to the local controller. Resolves with the body of a successful response, and otherwise with null. */
function send(method: string, path: string, body = ''): Promise<Buffer | null> {
  const options = {
    host: 'localhost',
    port: WEB_PORT,
    method,
    path,
    agent,
    signal: AbortSignal.timeout(REQUEST_MS),
  };
  return new Promise((resolve) => {
    request(options, (response) => {
      buffer(response).then(
        (content) => resolve(response.statusCode === 200 ? content : null),
        () => resolve(null),
      );
    })
      .on('error', () => resolve(null))
      .end(body);
  });
}

serveShell({
  async start(service, joins, log) {
    const controller = await RunningController.start(configOf(service, joins), log);
    return {
      halted: controller.halted.then((reason) => controller.stop().then(() => reason)),
      async swap(expected, value) {
        const content = await send('PUT', `/store/0?expected=${expected}`, String(value));
        return content && (JSON.parse(content.toString()) as { readonly data: Swap }).data;
      },
      async members() {
        const content = (await send('GET', '/members'))?.toString() ?? '{"data":[]}';
        const { data } = JSON.parse(content) as { readonly data: readonly ListedMember[] };
        // The list also has the non-members that are connected.
        return data
          .filter((each) => each.isSelf || !each.isConnected || each.raftConnCount > 0)
          .map(({ id }) => String(id));
      },
      backup: () => send('GET', '/backup'),
      fail: () => Promise.resolve(false),
      async prepareReplacement(name) {
        await send('DELETE', `/members/${name}`);
      },
      async stop() {
        await controller.handOver();
        await controller.stop();
      },
    };
  },
  recover: (service, backup, replaces) =>
    recoverController(configOf(service, true), backup, () => true, { replaces }),
});
