import { onTestFinished } from 'vitest';
import { messageOf } from '../../../../runner/host/command-error.ts';
import { Refusal } from '../databases/database-server.ts';
import { DatabaseServers } from '../databases/database-servers.ts';
import { Hub } from '../hub/hub.ts';
import type { Workspace } from '../hub/workspace.ts';
import type { DatabaseKind } from '../../agent/messages/messages.ts';
import { memoryAgent } from './memory-agent.ts';

/** A hub in front of one loopback server, for one test. Unlike `throughHub`, it has workers, and shows their workspaces. */
export class OpenHub {
  readonly hub: Hub;
  /** The notes, and the refusals with their advice. */
  readonly messages: string[] = [];
  private readonly databases: DatabaseServers;
  private readonly kind: DatabaseKind;
  private readonly serverPort: number;
  private warnings: Promise<readonly string[]> | undefined;

  constructor(kind: DatabaseKind, serverPort: number, { isDisposable = false, environment = {} } = {}) {
    this.kind = kind;
    this.serverPort = serverPort;
    this.databases = new DatabaseServers({ allowedHosts: [], isDisposable }, environment);
    this.hub = new Hub({
      databases: this.databases,
      handlerFor() {
        throw new Error('no request is expected');
      },
      note: (text) => this.messages.push(text),
      failed: (error) =>
        this.messages.push([messageOf(error), ...(error instanceof Refusal ? error.notes : [])].join(' ')),
    });
    onTestFinished(async () => void (await this.finish()));
  }

  /** Opens a port that leads to the copies of a worker, or to those of the main workspace. */
  port(worker: string | null = null): Promise<number> {
    return this.hub.openPort(
      { kind: this.kind, address: { host: '127.0.0.1', port: this.serverPort } },
      { agent: 'test', worker },
    );
  }

  get main(): Workspace | undefined {
    return this.hub.workspaceOf(memoryAgent({ agent: 'test', worker: null }));
  }

  /** Ends the run, and returns its messages and its warnings. */
  async finish(): Promise<readonly string[]> {
    this.hub.close();
    this.warnings ??= this.databases.finish();
    return [...this.messages, ...(await this.warnings)];
  }
}
