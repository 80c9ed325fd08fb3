import { readFileSync } from 'node:fs';
import {
  SECOND,
  defineSystem,
  mariadb,
  paymentService,
  postgres,
  program,
  redis,
  storageService,
} from 'lockstep';
import type { DefinedSystem, ProcessTypes, PropertyFamily } from 'lockstep';
import { certificateFiles as files } from '../../testing/certificates.ts';

/** The databases and services that a program can name in its source, by the variable that it finds them by: as in production. */
const NEIGHBOURS = {
  DATABASE_URL: {
    value: 'postgres://shop:secret@db/shop?sslmode=require',
    nodes: { db: postgres({ schema: './items.sql' }) },
  },
  MYSQL_URL: {
    value: 'mysql://shop:secret@db/shop',
    nodes: { db: mariadb({ database: 'shop', schema: './items.sql' }) },
  },
  REDIS_URL: { value: 'rediss://:secret@redis', nodes: { redis: redis() } },
  STRIPE_SECRET_KEY: {
    value: 'sk_test_lockstep',
    nodes: { payments: paymentService({ webhooks: 'http://server:8080', mishaps: [] }) },
  },
  AWS_REGION: { value: 'eu-central-1', nodes: { s3: storageService({ mishaps: [] }) } },
};

const ANSWERED = 'the-client-is-answered';
/** Servers begin within 3 s, and then the client asks. */
const LATEST = 18 * SECOND;

/** The client has got all that it has asked for, and that was right. */
const answered: PropertyFamily<ProcessTypes> = {
  name: ANSWERED,
  properties: [
    { id: ANSWERED, sentence: 'The client is answered rightly.', requirements: [], kind: 'eventually' },
  ],
  monitor(view, report) {
    report.wakeAt(LATEST);
    return {
      onWake() {
        report.exercise(ANSWERED);
        const { done } = (view.state(1) ?? {}) as { readonly done?: boolean };
        if (done === true) return;
        const message = 'there is no answer';
        report.violate(ANSWERED, { node: 1, others: [], message, expected: 'an answer', seen: 'none' });
      },
    };
  },
};

/** A server and a client that are written with a library, as `libraries/exchange.mjs` says. `file`: the program. */
export function exchangeSystem(file: string): DefinedSystem {
  const text = readFileSync(file, 'utf8');
  const neighbours = Object.entries(NEIGHBOURS).filter(([name]) => text.includes(name));
  const env = Object.fromEntries(neighbours.map(([name, { value }]) => [name, value]));
  const state = ({ outcome }: { outcome: object }): object => outcome;
  return defineSystem({
    nodes: {
      server: program(file, { args: ['server'], files, env }),
      client: program(file, { files, env, state }),
      ...Object.fromEntries(neighbours.flatMap(([, { nodes }]) => Object.entries(nodes))),
    },
    faults: [],
    // The library is judged, not its patience: the first message that is lost costs a second.
    generate: (_random, { network }) => ({ network: { ...network, loss: 0 } }),
    chaos: 10 * SECOND,
    properties: [answered],
  });
}
