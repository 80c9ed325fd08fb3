import { setTimeout as wait } from 'node:timers/promises';

/** What came of each request. */
export const seen: Record<string, unknown> = {};

const ask = (path: string, options?: RequestInit): Promise<Response> =>
  fetch(`http://server/${path}`, options);

async function reason(action: () => Promise<unknown>): Promise<string> {
  try {
    return `answered ${String(await action())}`;
  } catch (error) {
    const { name, message, cause } = error as Error;
    return `${name}: ${message}${cause instanceof Error ? ` (${(cause as NodeJS.ErrnoException).code})` : ''}`;
  }
}

async function main(): Promise<void> {
  seen['chunked'] = await (await ask('chunked')).text();
  seen['gzip'] = await (await ask('gzip')).text();
  const moved = await ask('moved');
  seen['moved'] = [moved.url, moved.redirected, await moved.text()];
  const empty = await ask('empty');
  seen['empty'] = [empty.status, empty.body, await empty.text()];
  const head = await ask('long', { method: 'HEAD' });
  seen['head'] = [head.status, await head.text()];
  seen['long'] = (await (await ask('long')).text()).length;
  let streamed = 0;
  const { body } = await ask('long');
  if (body !== null) for await (const chunk of body) streamed += (chunk as Uint8Array).length;
  seen['streamed'] = streamed;
  await (await ask('headers')).body?.cancel();
  const form = new FormData();
  form.set('name', 'ü');
  seen['form'] = await (await ask('form', { method: 'POST', body: form })).text();
  const answer = await ask('headers', { method: 'POST', headers: { 'X-Own': 'é' }, body: 'ü' });
  seen['headers'] = await answer.json();
  seen['cookies'] = answer.headers.getSetCookie();
  seen['until-close'] = await (await ask('until-close')).text();
  seen['cut'] = await reason(async () => (await ask('cut')).text());
  seen['drops'] = await reason(() => ask('drops'));
  seen['too late'] = await reason(async () =>
    (await ask('slow', { signal: AbortSignal.timeout(3000) })).text(),
  );
  seen['header'] = await reason(() => ask('', { headers: { bad: 'a\r\nb: c' } }));
  seen['credentials'] = await reason(() => fetch('http://a:b@server/'));
  seen['get'] = await reason(() => ask('', { body: 'x' }));
  seen['scheme'] = await reason(() => fetch('ftp://server/'));
  await wait(6000);
  seen['again'] = (await ask('empty')).status;
}

await main();
