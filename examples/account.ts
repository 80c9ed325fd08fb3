import { MILLISECOND, always, defineSystem } from 'lockstep';
import type { InputParts, Process } from 'lockstep';

interface Account {
  readonly State: number; // the balance
  readonly Durable: number;
  readonly Message: never;
  readonly Request: { readonly withdraw: number };
  readonly Response: 'paid' | 'refused';
  readonly Note: never;
}

/** An account that holds 100, and pays out while its balance is positive, which is a bug. */
const account: Process<Account> = {
  timers: [],
  start: (_self, disk) => (disk.kind === 'durable' ? disk.durable : 100),
  step(balance, input, _now, out) {
    if (input.kind !== 'request') return balance;
    if (balance <= 0) {
      out.respond(input.id, 'refused');
      return balance;
    }
    const left = balance - input.body.withdraw;
    out.save(left);
    out.respond(input.id, 'paid');
    return left;
  },
};

/** A system that generates and simplifies its own requests. */
export default defineSystem({
  nodes: { account },
  properties: [
    always<number>('the account is never overdrawn', (world) => {
      const balance = world.state('account') ?? 0;
      return balance >= 0 || { seen: `the balance is ${balance}` };
    }),
  ],
  generate: (random, { chaos }) => ({
    requests: Array.from({ length: random.int(1, 20) }, () => ({
      at: random.int(0, chaos / MILLISECOND) * MILLISECOND,
      node: 'account',
      body: { withdraw: random.int(1, 100) },
    })),
  }),
  simplify: ({ requests }: InputParts<Account['Request']>) =>
    requests.map((request, position) => {
      const withdraw = Math.ceil(request.body.withdraw / 2);
      return { requests: requests.with(position, { ...request, body: { withdraw } }) };
    }),
});
