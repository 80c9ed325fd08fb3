import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Channel } from '../../agent/messages/channel.ts';
import type { AgentApi, HubApi, Identity, IdleQuery } from '../../agent/messages/messages.ts';

/**
 * How long a notification waits for its acknowledgement. A busy process cannot respond, but it handles the message
 * before it sends anything else.
 */
const ACKNOWLEDGEMENT_MS = 100;

/** The hub's end of the control connection to an agent. */
export class RemoteAgent {
  readonly identity: Identity;
  readonly channel: Channel<AgentApi>;
  /** Resolves when its process has ended. */
  readonly ended: Promise<undefined>;
  hasEnded = false;
  /** Whether its process has started an HTTP server. */
  servesHttp = false;
  /** The path of the test file that its process has started last, or else of its main script, if either is known. */
  testFile: string | null = null;
  /** The request whose copies its process is serving, such as `POST /orders`, or null between experiments. */
  heldRequest: string | null = null;
  /** The last request whose experiments have injected a fault into its process. It is null for an undamaged process. */
  damagedBy: string | null = null;
  private readonly socket: Socket;

  constructor(socket: Socket, identity: Identity, api: (agent: RemoteAgent) => HubApi) {
    this.identity = identity;
    this.socket = socket;
    this.channel = new Channel(socket, api(this));
    this.ended = new Promise((resolve) =>
      socket.once('close', () => {
        this.hasEnded = true;
        resolve(undefined);
      }),
    );
  }

  get pid(): number {
    return Number.parseInt(this.identity.agent, 10);
  }

  /** Gives up all calls in progress. The agent kills its process when it notices that. */
  disconnect(): void {
    this.socket.destroy();
  }

  /** Calls a function, and returns its result, or undefined if the process ends first. */
  call<Name extends keyof AgentApi>(
    name: Name,
    ...args: Parameters<AgentApi[Name]>
  ): Promise<Awaited<ReturnType<AgentApi[Name]>> | undefined> {
    return Promise.race([this.channel.call(name, ...args), this.ended]);
  }

  /** Whether the copies of some requests have no work left. That is unknown, and so false, if the process has ended. */
  async isIdle(query: IdleQuery): Promise<boolean> {
    return !this.hasEnded && (await this.call('isIdle', query)) === true;
  }

  /** Calls a function, and waits only briefly for it. */
  async notify<Name extends keyof AgentApi>(name: Name, ...args: Parameters<AgentApi[Name]>): Promise<void> {
    await Promise.race([this.call(name, ...args), sleep(ACKNOWLEDGEMENT_MS)]);
  }
}
