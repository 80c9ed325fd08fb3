import { BALANCER_MODES } from '../../nodes/balancer/balancer-settings.ts';
import { optional, record } from '../../../sim/format/yaml/record.ts';
import { count, countRange, oneOf, booleanSchema } from '../../../sim/format/yaml/scalars.ts';
import { BALANCER_PROFILE_NAMES } from './scenario-keywords.ts';
import type { ValueOf } from '../../../sim/format/yaml/schema.ts';
import { balanceSchema, checkKindSchema, haproxyTime } from './haproxy-schemas.ts';

/** The schema of a scenario's `balancer` section. */
export const balancerSchema = record(
  'the load balancer: { profile, inter, fastinter, downinter, fall, rise, timeout, … }',
  [
    optional(
      'profile',
      oneOf(BALANCER_PROFILE_NAMES),
      "`standard`, HAProxy's defaults: `inter` 2s, `fall` 3, `rise` 2; `fast`: 500ms, 2, 1. Default: drawn for each seed.",
    ),
    optional(
      'inter',
      haproxyTime,
      'The interval from the end of a check to the start of the next. Default: as the profile says.',
    ),
    optional(
      'fastinter',
      haproxyTime,
      'The interval while a server changes between up and down. Default: `inter`.',
    ),
    optional('downinter', haproxyTime, 'The interval while a server is down. Default: `inter`.'),
    optional(
      'fall',
      countRange(1, 100),
      'Number of consecutive checks that must fail before a server is down. Default: as the profile says.',
    ),
    optional(
      'rise',
      countRange(1, 100),
      'Number of consecutive checks that must pass before a server is up. Default: as the profile says.',
    ),
    optional(
      'timeout',
      haproxyTime,
      "HAProxy's `timeout check`: a server that is connected must respond within this. If it is shorter than `timeout connect` and `inter`, HAProxy 2.6 may detect the timeout late, when the shorter of those two expires. Default: a whole check may take `inter`.",
    ),
    optional(
      'connectTimeout',
      haproxyTime,
      "HAProxy's `timeout connect`: the time for opening a client's connection to a server. With `timeout`, it also limits the handshakes of a check, as `inter` does. Default: none.",
    ),
    optional(
      'checkSsl',
      booleanSchema,
      "HAProxy's `check-ssl`: a check takes another round trip for TLS. Default: true, unless `check` is `tcp`.",
    ),
    optional(
      'ssl',
      booleanSchema,
      "HAProxy's `ssl` on a server: the balancer opens TLS in place of the client, so `connectTimeout` covers that handshake too. Default: true in `http` mode.",
    ),
    optional(
      'handshakes',
      booleanSchema,
      'Whether a new connection to a server takes one round trip for TCP and one for TLS. If not, a check connects in one round trip, and a client in none. Default: true.',
    ),
    optional(
      'check',
      checkKindSchema,
      "`http` or `httpchk`: only the leader passes. `tcp` or `tcp-check`: HAProxy's plain `check`, which passes for every server that accepts connections. So clients are sent to followers, too, which refuse them unless `controller.forwarding` is on; the report names this cause, and no property counts such a client as owed a response. Default http.",
    ),
    optional(
      'balance',
      balanceSchema,
      'How a server is chosen for a connection. For `source`, clients have consecutive addresses. Simulated requests have no URI, headers or cookies, so `uri`, `hdr` and the like are refused. Default roundrobin.',
    ),
    optional(
      'mode',
      oneOf(BALANCER_MODES),
      '`tcp`: a connection stays with its server; `http`: each request goes to a server that is up. Default: drawn for each seed.',
    ),
    optional(
      'shutdownSessions',
      booleanSchema,
      "HAProxy's `on-marked-down shutdown-sessions`: connections to a server are closed when it is marked down. Without it, in `tcp` mode, a client stays connected to an old leader, until an operation times out. The report warns if that server does not forward the client's requests. Default false.",
    ),
    optional(
      'retries',
      count(0, 100),
      "The number of further attempts after a client's connection has timed out, or a killed server has refused it. After a refusal, the balancer waits for 1s, or `connectTimeout` if that is shorter. Default 3.",
    ),
    optional(
      'redispatch',
      count(-100, 100),
      "HAProxy's `option redispatch N`: every Nth retry chooses the server again, and so does any retry after it is marked down. -1 is the last retry. Default 0: none.",
    ),
  ],
);

/** A scenario's settings for the load balancer, with HAProxy's names. Omitted keys follow the profile. */
export type BalancerKeys = ValueOf<typeof balancerSchema>;
