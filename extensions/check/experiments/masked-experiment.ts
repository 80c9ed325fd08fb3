import { createHmac } from 'node:crypto';
import {
  knownSecrets,
  maskInput,
  maskJson,
  missingSecrets,
  unmaskJson,
} from '../../../platform/secrets/secrets.ts';
import type { StepRequest } from './flow/step.ts';
import type { ExperimentData } from './proof.ts';
import { typeOf } from './state/redis-values.ts';
import type { RedisValueRow } from './state/redis-values.ts';

/** Matches an HMAC-SHA256 in a header, such as that of a webhook. */
const SIGNATURE = /(?<![\w+/])(?:[\da-f]{64}|[A-Za-z\d+/]{43}=)(?![\w+/])/g;
const SIGNATURE_MARKER = /\(\(secret:([^:)]+):(hmac-hex|hmac-base64)\)\)/g;

/** Signs a request's body. If the header has a time, as in `t=17,v1=…`, the signature covers that too. */
function signatureOf(secret: string, form: string, header: string, body: string): string {
  const time = /(?:^|,)t=(\d+)/.exec(header)?.[1];
  return createHmac('sha256', secret)
    .update(time === undefined ? body : `${time}.${body}`, 'latin1')
    .digest(form === 'hmac-hex' ? 'hex' : 'base64');
}

/** Changes each header of the requests in an experiment's JSON. */
function mapHeaders(json: string, map: (header: string, body: string) => string): string {
  const isRequest = (value: unknown): value is StepRequest =>
    ['method', 'path', 'body'].every(
      (name) => typeof Reflect.get(Object(value) as object, name) === 'string',
    );
  return JSON.stringify(JSON.parse(json), (_key, value: unknown) => {
    if (!isRequest(value) || typeof value.headers !== 'object' || value.headers === null) return value;
    const headers = Object.entries(value.headers).map(
      ([name, header]) => [name, typeof header === 'string' ? map(header, value.body) : header] as const,
    );
    return { ...value, headers: Object.fromEntries(headers) };
  });
}

/** A replacer for `JSON.stringify`, which leaves out the dump of a Redis key that holds a secret. */
function withoutSecretDumps(_key: string, row: unknown): unknown {
  const { dump, expiresAt, value } = Object(row) as {
    dump?: unknown;
    expiresAt?: number | null;
    value?: unknown;
  };
  if (typeof dump !== 'string' || expiresAt === undefined || value === undefined) return row;
  const json = JSON.stringify(value);
  return maskJson(json, maskInput) === json
    ? row
    : ({ type: typeOf(dump, value), expiresAt, value } satisfies RedisValueRow);
}

/** Replaces the secrets in an experiment, and the signatures of bodies, which a rotation would invalidate. */
export function maskedExperiment(data: ExperimentData): unknown {
  knownSecrets().addUsedIn(JSON.stringify(data));
  const secrets = knownSecrets().all();
  const unsigned = mapHeaders(JSON.stringify(data, withoutSecretDumps), (header, body) =>
    header.replace(SIGNATURE, (signature) => {
      const form = signature.endsWith('=') ? 'hmac-base64' : 'hmac-hex';
      const signer = secrets.find(({ value }) => signatureOf(value, form, header, body) === signature);
      return signer === undefined ? signature : `((secret:${signer.name}:${form}))`;
    }),
  );
  return JSON.parse(maskJson(unsigned, maskInput));
}

/**
 * Gives the markers in an experiment the current values of their secrets. Those in `variables` may stay, because
 * tests load many that the service never reads.
 *
 * @throws {Error} with the names of the variables that are missing
 */
export function unmaskedExperiment(data: unknown): unknown {
  const secrets = knownSecrets();
  secrets.addFolder(process.cwd());
  const json = mapHeaders(unmaskJson(JSON.stringify(data ?? null)), (header, body) =>
    header.replace(SIGNATURE_MARKER, (marker, name: string, form: string) => {
      const secret = secrets.valueOf(name);
      return secret === undefined ? marker : signatureOf(secret, form, header, body);
    }),
  );
  secrets.addUsedIn(json);
  const unmasked: unknown = JSON.parse(json);
  const missing = missingSecrets(JSON.stringify({ ...(unmasked as object), variables: null }));
  if (missing !== null) throw new Error(`experiment: ${missing}`);
  return unmasked;
}
