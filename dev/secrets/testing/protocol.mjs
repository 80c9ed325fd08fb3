// Pure processes that have a secret in their states, messages and notes. The second login is a bug.
import { always, defineSystem } from 'lockstep';

const token = process.env.SHOP_TOKEN;

const server = {
  timers: [],
  start: () => [],
  step(logins, input, _now, out) {
    if (input.kind !== 'request') return logins;
    out.note(`a login with a long text before its token, which is cut: ${token}`);
    out.note({ kind: 'bytes', typed: new TextEncoder().encode(token), buffer: Buffer.from(token) });
    out.respond(input.id, input.body);
    return process.env.STOCK === undefined ? [...logins, input.body] : [input.body];
  },
};

export default defineSystem({
  nodes: { server },
  requests: { server: [{ token, bytes: [...Buffer.from(token)] }] },
  faults: 'none',
  duration: '2s',
  knownBugs: 'bugs',
  properties: [
    always('there is one login', (world) => {
      const logins = world.state('server') ?? [];
      return logins.length < 2 || { seen: JSON.stringify(logins) };
    }),
  ],
});
