import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { deepEqual, notEqual } from 'node:assert/strict';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import CryptoJS from 'crypto-js';
import forge from 'node-forge';
import nacl from 'tweetnacl';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const text = 'a lamp';

await exchange({
  serve() {
    const keys = nacl.sign.keyPair();
    createServer(async (request, response) => {
      const { secret } = await json(request);
      const signature = nacl.sign.detached(utf8ToBytes(text), keys.secretKey);
      response.end(
        JSON.stringify({
          hashes: [
            bytesToHex(sha256(utf8ToBytes(text))),
            CryptoJS.SHA256(text).toString(),
            forge.md.sha256.create().update(text).digest().toHex(),
          ],
          encrypted: CryptoJS.AES.encrypt(text, secret).toString(),
          signature: Buffer.from(signature).toString('base64'),
          key: Buffer.from(keys.publicKey).toString('base64'),
        }),
      );
    }).listen(80);
  },
  async runClient() {
    const callServer = async () =>
      (await fetch('http://server', { method: 'POST', body: '{"secret":"blue"}' })).json();
    const { hashes, encrypted, signature, key } = await callServer();
    const hash = Buffer.from(await crypto.subtle.digest('SHA-256', utf8ToBytes(text))).toString('hex');
    deepEqual(hashes, [hash, hash, hash]);
    deepEqual(CryptoJS.AES.decrypt(encrypted, 'blue').toString(CryptoJS.enc.Utf8), text);
    notEqual((await callServer()).encrypted, encrypted);
    const [signed, by] = [signature, key].map((each) => new Uint8Array(Buffer.from(each, 'base64')));
    deepEqual(nacl.sign.detached.verify(utf8ToBytes(text), signed, by), true);
  },
});
