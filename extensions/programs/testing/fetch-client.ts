import { setTimeout as wait } from 'node:timers/promises';

/** The outcome of each request, for the test. */
export const seen: Record<string, unknown> = {};

const fetchPath = (path: string, options?: RequestInit): Promise<Response> =>
  fetch(`http://server/${path}`, options);

async function describeOutcome(action: () => Promise<unknown>): Promise<string> {
  try {
    return `answered ${String(await action())}`;
  } catch (error) {
    const { name, message, cause } = error as Error;
    return `${name}: ${message}${cause instanceof Error ? ` (${(cause as NodeJS.ErrnoException).code})` : ''}`;
  }
}

async function main(): Promise<void> {
  seen['chunked'] = await (await fetchPath('chunked')).text();
  seen['gzip'] = await (await fetchPath('gzip')).text();
  const moved = await fetchPath('moved');
  seen['moved'] = [moved.url, moved.redirected, await moved.text()];
  const empty = await fetchPath('empty');
  seen['empty'] = [empty.status, empty.body, await empty.text()];
  const head = await fetchPath('long', { method: 'HEAD' });
  seen['head'] = [head.status, await head.text()];
  seen['long'] = (await (await fetchPath('long')).text()).length;
  let streamed = 0;
  const { body } = await fetchPath('long');
  if (body !== null) for await (const chunk of body) streamed += (chunk as Uint8Array).length;
  seen['streamed'] = streamed;
  await (await fetchPath('headers')).body?.cancel();
  const form = new FormData();
  form.set('name', 'ü');
  seen['form'] = await (await fetchPath('form', { method: 'POST', body: form })).text();
  const response = await fetchPath('headers', { method: 'POST', headers: { 'X-Own': 'é' }, body: 'ü' });
  seen['headers'] = await response.json();
  seen['cookies'] = response.headers.getSetCookie();
  seen['until-close'] = await (await fetchPath('until-close')).text();
  seen['cut'] = await describeOutcome(async () => (await fetchPath('cut')).text());
  seen['drops'] = await describeOutcome(() => fetchPath('drops'));
  seen['too late'] = await describeOutcome(async () =>
    (await fetchPath('slow', { signal: AbortSignal.timeout(3000) })).text(),
  );
  seen['header'] = await describeOutcome(() => fetchPath('', { headers: { bad: 'a\r\nb: c' } }));
  seen['credentials'] = await describeOutcome(() => fetch('http://a:b@server/'));
  seen['get'] = await describeOutcome(() => fetchPath('', { body: 'x' }));
  seen['scheme'] = await describeOutcome(() => fetch('ftp://server/'));
  await wait(6000);
  seen['again'] = (await fetchPath('empty')).status;
}

await main();
