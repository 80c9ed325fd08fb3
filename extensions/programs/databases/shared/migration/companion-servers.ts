import { mkdtempSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import { discardMail } from '../../../services/smtp/mail-sink.ts';
import type { View } from '../../../view/view.ts';
import { MongodbTestServer } from '../../mongodb/test-server.ts';
import { RedisTestServer } from '../../redis/test-server.ts';
import type { TestServer } from '../contents/test-server.ts';
import { openGateway } from './gateway.ts';

/** Temporary servers beside the database of a migration. */
export interface Companions {
  /** Maps the usual port of each server to its gateway. */
  readonly routes: ReadonlyMap<number, number>;
  close(): void;
}

/**
 * Offers Redis, MongoDB and SMTP to a migration, because one that boots the application waits for them. A server starts
 * with its first connection, and what is written to it is discarded.
 */
export async function openCompanions(view: View, folder: string): Promise<Companions> {
  const opened: { close(): void }[] = [];
  let isClosed = false;
  const onDemand = (start: () => Promise<TestServer>): ((client: Socket) => void) => {
    let starting: Promise<TestServer | null> | undefined;
    const startIfInstalled = async (): Promise<TestServer | null> => {
      try {
        const server = await start();
        if (isClosed) server.close();
        else opened.push(server);
        return server;
      } catch (error) {
        if (!(error instanceof ProgramError)) throw error;
        process.emitWarning(`a migration connects to a server that cannot be started: ${error.message}`);
        return null;
      }
    };
    return (client) => {
      starting ??= startIfInstalled();
      void starting.then((server) => (server === null ? client.destroy() : server.accept(client)));
    };
  };
  const routes = new Map<number, number>();
  for (const [ports, accept] of [
    [[6379], onDemand(() => RedisTestServer.start())],
    [[27_017], onDemand(() => MongodbTestServer.start({ replicaSet: null, users: {}, database: undefined }))],
    [[25, 587, 1025, 2525], discardMail],
  ] as const) {
    const gateway = await openGateway(view, mkdtempSync(join(folder, 'g')), accept);
    opened.push(gateway);
    for (const port of ports) routes.set(port, gateway.port);
  }
  return {
    routes,
    close() {
      isClosed = true;
      for (const each of opened) each.close();
    },
  };
}
