// touch() reads a session and writes it back, over a set that came in between. Nothing is delayed.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import session from 'express-session';
import fileStore from 'session-file-store';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const store = new (fileStore(session))({ path: folder });
const [set, get, touch] = [store.set, store.get, store.touch].map((call) => promisify(call.bind(store)));
await set('id', { cookie: {}, cart: 'empty' });
await Promise.all([touch('id', { cookie: {} }), set('id', { cookie: {}, cart: 'a book' })]);

const { cart } = await get('id');
console.log(`the cart was set to 'a book', with success; it is '${cart}'`);
assert.equal(cart, 'empty');
