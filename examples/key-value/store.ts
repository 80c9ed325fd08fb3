import { createServer } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { startMember } from 'lockstep/raft';
import type { StreamingMachine } from 'lockstep/raft';

/** A key-value store over HTTP that goes on as long as two of its three members run. */

interface Store {
  readonly State: Map<string, string>;
  readonly Item: readonly [key: string, value: string];
  readonly Command: { readonly key: string; readonly value: string };
  readonly Result: null;
  readonly Query: string;
  readonly Answer: string | null;
}

const store: StreamingMachine<Store> = {
  apply(state, { key, value }) {
    state.set(key, value);
    return null;
  },
  query: (state, key) => state.get(key) ?? null,
  snapshot: (state) => state.entries(),
  async restore(items) {
    const state = new Map<string, string>();
    for await (const [key, value] of items) state.set(key, value);
    return state;
  },
};

const [name = 'a', flag] = process.argv.slice(2);
const { MEMBERS = 'a=localhost:7001 b=localhost:7002 c=localhost:7003' } = process.env;
const members = Object.fromEntries(MEMBERS.split(' ').map((each) => each.split('=') as [string, string]));

const member = await startMember({
  machine: store,
  folder: `data/${name}`,
  identity: { cert: `keys/${name}.pem`, key: `keys/${name}.key`, ca: 'keys/ca.pem' },
  members,
  join: flag !== '--bootstrap',
  onLeader: (leader) => {
    console.log(leader === null ? 'no leader' : `${leader} leads`);
  },
  log: console.error,
});

async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const key = request.url ?? '/';
  if (key === '/') {
    response.end(JSON.stringify({ leader: member.leader, voters: member.voters, metrics: member.metrics() }));
  } else if (request.method === 'PUT') {
    const parts: Buffer[] = [];
    for await (const part of request) parts.push(part as Buffer);
    await member.propose({ key, value: Buffer.concat(parts).toString() });
    response.writeHead(204).end();
  } else {
    const value = await member.read(key);
    response.writeHead(value === null ? 404 : 200).end(value ?? 'nothing is there\n');
  }
}

const server = createServer((request, response) => {
  answer(request, response).catch((error: unknown) => {
    response.writeHead(503).end(`${String(error)}\n`);
  });
});
const [host, port] = (members[name] ?? '').split(':');
server.listen(Number(port) + 1000, host);

for (const signal of ['SIGINT', 'SIGTERM']) {
  process.once(signal, () => {
    server.close();
    void member.stop();
  });
}
