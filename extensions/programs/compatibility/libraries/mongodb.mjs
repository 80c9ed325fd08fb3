import { createServer } from 'node:http';
import { equal } from 'node:assert/strict';
import { MongoClient } from 'mongodb';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  async serve() {
    const client = await new MongoClient('mongodb://mongo', { serverSelectionTimeoutMS: 1000 }).connect();
    createServer(async (_request, response) => {
      response.end(String(await client.db('app').collection('orders').countDocuments()));
    }).listen(80);
  },
  async runClient() {
    equal(await (await fetch('http://server')).text(), '0');
  },
});
