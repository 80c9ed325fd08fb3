import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { runInThisContext } from 'node:vm';
import { deflateRawSync } from 'node:zlib';
import { printResults } from './outcomes.lib.mjs';

const server = createServer(({ url: path }, response) =>
  path === '/'
    ? response.end('release')
    : response.setHeader('content-encoding', 'deflate').end(deflateRawSync('raw')),
).listen(0, '::1');
await once(server, 'listening');
const url = `http://[::1]:${server.address().port}/`;
const digest = (name, text) => `${name}-${createHash(name).update(text).digest('base64')}`;
const download = (integrity) => () =>
  fetch(url, { integrity }).then(
    (response) => response.text(),
    (error) => error.cause.message,
  );

await printResults({
  right: download(digest('sha256', 'release')),
  wrong: download(digest('sha256', '')),
  oneOfTwo: download(`${digest('sha384', '')} ${digest('sha384', 'release')}`),
  onlyWeakerIsRight: download(`${digest('sha256', 'release')} ${digest('sha512', '')}`),
  unknown: download('md5-abcd'),
  rawDeflate: async () => (await fetch(`${url}raw`)).text(),
  async bodyUsed() {
    const response = await fetch(url);
    const reader = response.body.getReader();
    const before = response.bodyUsed;
    await reader.read();
    return [before, response.bodyUsed];
  },
  scriptWithTimeout: () => runInThisContext('typeof process', { timeout: 1000 }),
});
server.close();
