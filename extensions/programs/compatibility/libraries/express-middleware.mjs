import { deepEqual, equal, match } from 'node:assert/strict';
import compression from 'compression';
import cookieParser from 'cookie-parser';
import cors from 'cors';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import session from 'express-session';
import helmet from 'helmet';
import morgan from 'morgan';
import multer from 'multer';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    const app = express();
    app.use(morgan('combined'), helmet(), cors({ origin: 'http://shop' }), compression({ threshold: 100 }));
    app.use(cookieParser('secret'), session({ secret: 'secret', resave: false, saveUninitialized: false }));
    app.get('/visits', (request, response) => {
      request.session.visits = (request.session.visits ?? 0) + 1;
      response.cookie('colour', 'blue', { signed: true });
      response.json({ visits: request.session.visits, colour: request.signedCookies.colour });
    });
    app.post('/photo', multer().single('photo'), ({ file, body }, response) => {
      response.json({ name: file.originalname, size: file.size, title: body.title });
    });
    app.get('/long', (_request, response) => response.type('text').send('x'.repeat(10_000)));
    app.get('/rare', rateLimit({ windowMs: 60_000, limit: 2 }), (_request, response) => response.end());
    app.listen(80);
  },
  async runClient() {
    const first = await fetch('http://server/visits');
    deepEqual(await first.json(), { visits: 1 });
    equal(first.headers.get('access-control-allow-origin'), 'http://shop');
    match(first.headers.get('content-security-policy'), /default-src 'self'/);
    const cookie = first.headers
      .getSetCookie()
      .map((each) => each.split(';')[0])
      .join('; ');
    const again = await fetch('http://server/visits', { headers: { cookie } });
    deepEqual(await again.json(), { visits: 2, colour: 'blue' });
    const body = new FormData();
    body.set('title', 'a lamp');
    body.set('photo', new Blob(['12345']), 'lamp.png');
    const sent = await fetch('http://server/photo', { method: 'POST', body });
    deepEqual(await sent.json(), { name: 'lamp.png', size: 5, title: 'a lamp' });
    const long = await fetch('http://server/long');
    deepEqual([long.headers.get('content-encoding') !== null, (await long.text()).length], [true, 10_000]);
    const statuses = [];
    for (let count = 0; count < 3; count += 1) statuses.push((await fetch('http://server/rare')).status);
    deepEqual(statuses, [200, 200, 429]);
  },
});
