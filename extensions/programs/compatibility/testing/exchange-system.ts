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

/**
 * The databases and services that a program can use, keyed by the environment variable through which it finds
 * them, as in production. One is added to the system if the program's source mentions its variable.
 */
const DEPENDENCIES = {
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
    nodes: { payments: paymentService({ webhooks: 'http://server:8080', faults: [] }) },
  },
  AWS_REGION: { value: 'eu-central-1', nodes: { s3: storageService({ faults: [] }) } },
};

const PROPERTY_ID = 'the-client-is-answered';
/**
 * The deadline for the client's response. Servers start within 3 s, after which the client sends its request.
 */
const DEADLINE = 18 * SECOND;

/** The property that the client has received a correct response to every request. */
const clientGetsResponse: PropertyFamily<ProcessTypes> = {
  name: PROPERTY_ID,
  properties: [
    { id: PROPERTY_ID, sentence: 'The client gets correct responses.', requirements: [], kind: 'eventually' },
  ],
  monitor(view, report) {
    report.wakeAt(DEADLINE);
    return {
      onWake() {
        report.exercise(PROPERTY_ID);
        const { done } = (view.state(1) ?? {}) as { readonly done?: boolean };
        if (done === true) return;
        const message = 'the client got no response';
        report.violate(PROPERTY_ID, { node: 1, others: [], message, expected: 'a response', seen: 'none' });
      },
    };
  },
};

/**
 * Builds a system of a server and a client from the library program `file`, which follows the conventions of
 * `libraries/exchange.mjs`.
 */
export function exchangeSystem(file: string): DefinedSystem {
  const text = readFileSync(file, 'utf8');
  const dependencies = Object.entries(DEPENDENCIES).filter(([name]) => text.includes(name));
  const env = Object.fromEntries(dependencies.map(([name, { value }]) => [name, value]));
  const state = ({ outcome }: { outcome: object }): object => outcome;
  return defineSystem({
    nodes: {
      server: program(file, { args: ['server'], files, env }),
      client: program(file, { files, env, state }),
      ...Object.fromEntries(dependencies.flatMap(([, { nodes }]) => Object.entries(nodes))),
    },
    faults: [],
    // This tests the library rather than its timeouts, and the first lost packet would cost a second.
    generate: (_random, { network }) => ({ network: { ...network, loss: 0 } }),
    duration: 10 * SECOND,
    properties: [clientGetsResponse],
  });
}
