import { createHmac } from 'node:crypto';
import { withLists } from '../../../platform/secrets/byte-lists.ts';
import { mapJsonStrings } from '../../../platform/secrets/json-strings.ts';
import { Masker, unmask } from '../../../platform/secrets/markers.ts';
import type { Secret } from '../../../platform/secrets/secret-finder.ts';
import { knownSecrets, mapJson, maskInput, missingSecrets } from '../../../platform/secrets/secrets.ts';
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

/** Leaves out the dump of a Redis key that holds a secret. */
function withoutSecretDump(row: unknown, mask: (text: string) => string): unknown {
  const { dump, expiresAt, value } = Object(row) as {
    dump?: unknown;
    expiresAt?: number | null;
    value?: unknown;
  };
  if (typeof dump !== 'string' || expiresAt === undefined || value === undefined) return row;
  const json = JSON.stringify(value);
  return mapJson(json, mask) === json
    ? row
    : ({ type: typeOf(dump, value), expiresAt, value } satisfies RedisValueRow);
}

function withMarkers(
  data: ExperimentData,
  secrets: readonly Secret[],
  mask: (text: string) => string,
): string {
  const json = JSON.stringify(data, (_key, row: unknown) => withoutSecretDump(row, mask));
  const unsigned = mapHeaders(json, (header, body) =>
    header.replace(SIGNATURE, (signature) => {
      const form = signature.endsWith('=') ? 'hmac-base64' : 'hmac-hex';
      const signer = secrets.find(({ value }) => signatureOf(value, form, header, body) === signature);
      return signer === undefined ? signature : `((secret:${signer.name}:${form}))`;
    }),
  );
  return mapJson(unsigned, mask);
}

function withValues(json: string, valueOf: (name: string) => string | undefined): string {
  return mapHeaders(withLists(mapJsonStrings(json, (text) => unmask(text, valueOf))), (header, body) =>
    header.replace(SIGNATURE_MARKER, (marker, name: string, form: string) => {
      const secret = valueOf(name);
      return secret === undefined ? marker : signatureOf(secret, form, header, body);
    }),
  );
}

/** Replaces the secrets in an experiment, and the signatures of bodies, which a rotation would invalidate. */
export function maskedExperiment(data: ExperimentData): unknown {
  knownSecrets().addUsedIn(JSON.stringify(data));
  return JSON.parse(withMarkers(data, knownSecrets().all(), maskInput));
}

/** Replaces values in an experiment as a rotation would, also where they are encoded or have signed something. */
export function withReplacements(
  data: ExperimentData,
  replacements: ReadonlyMap<string, string>,
): ExperimentData {
  const secrets = [...replacements.keys()].map((value, at) => ({ name: `replaced.${at}`, value }));
  const masker = new Masker(secrets);
  const byName = new Map(secrets.map(({ name, value }) => [name, replacements.get(value)]));
  const masked = withMarkers(data, secrets, (text) => masker.mask(text, 'ellipses'));
  return JSON.parse(withValues(masked, (name) => byName.get(name))) as ExperimentData;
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
  const json = withValues(JSON.stringify(data ?? null), (name) => secrets.valueOf(name));
  secrets.addUsedIn(json);
  const unmasked: unknown = JSON.parse(json);
  const missing = missingSecrets(JSON.stringify({ ...(unmasked as object), variables: null }));
  if (missing !== null) throw new Error(`experiment: ${missing}`);
  return unmasked;
}
