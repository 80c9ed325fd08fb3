import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { readerOf } from '../experiments/state/stores.ts';
import {
  Sandbox,
  createServerFolder,
  discardMail,
  openGateway,
  openView,
} from '../../programs/api/sandbox.ts';
import type { Gateway, HasTestServer, TestServer } from '../../programs/api/sandbox.ts';
import { bundleAgent } from '../agent/bundle-agent.ts';
import type { Variables } from '../project/env-file.ts';
import { portsOfServers } from '../project/server-ports.ts';
import type { ServerRole } from '../project/server-variables.ts';
import { RequestCollector } from './request-collector.ts';

/** Commands must not wait for input, and tools must not look for updates. */
export const UNATTENDED = { CI: 'true', npm_config_update_notifier: 'false' };

/** A sandbox with temporary servers, whose Node processes report their requests. */
export interface TestSandbox {
  readonly sandbox: Sandbox;
  /** The variables that load the recorder. */
  readonly env: Variables;
  readonly collector: RequestCollector;
  /** Returns the paths of the env files that the processes have loaded. */
  envFiles(this: void): readonly string[];
  /** Returns the paths of the files that they have read. */
  filesRead(this: void): readonly string[];
  /** The SQL servers that began without tables, by node name. */
  readonly empty: readonly string[];
}

/**
 * Opens a view with a temporary server for each database node, calls `work`, and removes it all again. `variables`
 * are those of the service.
 */
export async function inTestSandbox<T>(
  databases: ReadonlyMap<string, HasTestServer>,
  {
    directory,
    variables,
    observesStart = false,
  }: { readonly directory: string; readonly variables: Variables; readonly observesStart?: boolean },
  work: (sandbox: TestSandbox) => Promise<T>,
): Promise<T> {
  const folder = createServerFolder('lockstep-');
  const opened: { close(): void | Promise<void> }[] = [];
  try {
    const view = await openView({ folder, directory });
    opened.push(view);
    const gatewayTo = async (accept: (client: Socket) => void): Promise<Gateway> => {
      const gateway = await openGateway(view, mkdtempSync(join(folder, 'g')), accept);
      opened.push(gateway);
      return gateway;
    };
    const servers = new Map<string, TestServer>();
    const gateways = new Map<ServerRole, Gateway>();
    const empty: string[] = [];
    for (const [node, database] of databases) {
      const server = await database.testServer();
      if (server === undefined) continue;
      opened.push(server);
      // Connections are told apart by their port, not by their host.
      if (gateways.has(server.kind)) continue;
      servers.set(node, server);
      gateways.set(server.kind, await gatewayTo((client) => server.accept(client)));
      if (
        ['postgres', 'mariadb'].includes(server.kind) &&
        Object.keys((await server.snapshot(readerOf))().tables).length === 0
      )
        empty.push(node);
    }
    const sql = gateways.get('postgres') ?? gateways.get('mariadb');
    gateways.set('mail', await gatewayTo(discardMail));
    const routes = [
      ...portsOfServers(directory, variables, gateways.has('postgres') ? 'postgres' : 'mariadb'),
      ...[...servers.values()].flatMap(({ advertisedPort, kind }) =>
        advertisedPort === undefined ? [] : [[advertisedPort, kind] as const],
      ),
    ].flatMap(([port, role]) => {
      const gateway = gateways.get(role);
      return gateway === undefined ? [] : [[port, gateway.port] as const];
    });
    const sandbox = new Sandbox(view, folder, sql ?? { port: 0, socket: join(folder, 'none') });
    opened.push(sandbox);
    const collector = new RequestCollector(servers);
    const { port: hubPort } = await gatewayTo((agent) => collector.accept(agent));
    opened.push({ close: async () => void (await collector.requests()) });
    sandbox.routeTests(new Map([...routes, [hubPort, hubPort]]));
    const [preload, envFileList] = [join(folder, 'agent.cjs'), join(folder, 'env-files.txt')];
    const fileList = join(folder, 'files.txt');
    writeFileSync(
      preload,
      await bundleAgent('start-recorder', { hubPort, envFileList, fileList, observesStart }),
    );
    for (const list of [envFileList, fileList]) writeFileSync(list, '');
    const pathsIn = (list: string): readonly string[] => [
      ...new Set(readFileSync(list, 'utf8').match(/.+/g)),
    ];
    return await work({
      sandbox,
      env: { LOCKSTEP_NODE_OPTIONS: `--require ${JSON.stringify(preload)}` },
      collector,
      envFiles: () => pathsIn(envFileList),
      filesRead: () => pathsIn(fileList),
      empty,
    });
  } finally {
    for (const each of opened.reverse()) await each.close();
    rmSync(folder, { recursive: true, force: true });
  }
}
