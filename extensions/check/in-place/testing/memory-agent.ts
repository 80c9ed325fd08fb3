import { RemoteAgent } from '../hub/agents.ts';
import { FrameReader } from '../../agent/messages/frames.ts';
import type { AgentApi, HubApi, Identity } from '../../agent/messages/messages.ts';
import { memorySocket } from './memory-socket.ts';

/** An agent without a process. `calls` lists the calls that `api` has no function for, apart from `useLayer`. */
export type MemoryAgent = RemoteAgent & { readonly calls: string[]; exit(): Promise<unknown> };

export function memoryAgent(identity: Identity, api: Partial<AgentApi> = {}): MemoryAgent {
  const calls: string[] = [];
  const socket = memorySocket(async (data) => {
    for (const { header } of new FrameReader().take(data)) {
      const { id, name, argument } = header as { id: number; name: keyof AgentApi; argument: never };
      if (!(name in api) && name !== 'useLayer') calls.push([name, argument].join(' ').trim());
      await agent.channel.receive({ id, result: await api[name]?.(argument) });
    }
  });
  const agent = new RemoteAgent(socket, identity, () => ({}) as HubApi);
  return Object.assign(agent, {
    calls,
    exit() {
      socket.end();
      return agent.ended;
    },
  });
}
