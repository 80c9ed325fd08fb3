/** The names of the members. */
export const MEMBERS = process.argv.slice(2);

/** A key in a response or in an event. Keys and values are in base64, and revisions are decimal strings. */
export interface KeyValue {
  readonly key: string;
  readonly value?: string;
  readonly mod_revision: string;
}

/** The fields of etcd's responses that the client reads. */
export interface EtcdResponse {
  readonly header: { readonly revision: string };
  readonly kvs?: readonly KeyValue[];
}

const TIMEOUT_MS = 4000;

/** Encodes a key or a value. */
export const encode = (text: string): string => Buffer.from(text).toString('base64');

/** Decodes the value of a key; null if there is none. */
export const valueOf = (found: KeyValue | undefined): string | null =>
  found?.value === undefined ? null : Buffer.from(found.value, 'base64').toString();

/** Sends the messages of one call to the JSON gateway of a random member. */
export async function post(
  path: string,
  messages: readonly object[],
  signal: AbortSignal,
): Promise<Response> {
  const member = MEMBERS[Math.floor(Math.random() * MEMBERS.length)];
  const request = { method: 'POST', body: messages.map((each) => JSON.stringify(each)).join('\n'), signal };
  const response = await fetch(`http://${member}:2379/v3/${path}`, request);
  if (!response.ok) throw new Error(await response.text());
  return response;
}

/** Makes a call with one response. After an error, its effect is unknown. */
export async function call(path: string, body: object): Promise<EtcdResponse> {
  const response = await post(path, [body], AbortSignal.timeout(TIMEOUT_MS));
  return (await response.json()) as EtcdResponse;
}
