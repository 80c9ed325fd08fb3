import { createServer } from 'node:http';
import { faker } from '@faker-js/faker';
import { expect } from 'chai';
import express from 'express';
import sinon from 'sinon';
import request from 'supertest';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    createServer((_request, response) => response.end('20')).listen(80);
  },
  async runClient() {
    const app = express();
    app.get('/prices/:item', async ({ params }, response) => {
      const answer = await fetch(`http://server/${params.item}`);
      response.json({ item: params.item, price: await answer.json() });
    });
    await request(app).get('/prices/lamp').expect(200, { item: 'lamp', price: 20 });

    const told = sinon.stub().returns('told');
    expect(told('lamp')).to.equal('told');
    sinon.assert.calledOnceWithExactly(told, 'lamp');

    faker.seed(7);
    const email = faker.internet.email();
    faker.seed(7);
    expect(faker.internet.email()).to.equal(email).and.to.match(/@/);
  },
});
