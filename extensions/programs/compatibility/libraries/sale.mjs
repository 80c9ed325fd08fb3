import { deepEqual } from 'node:assert/strict';
import { createServer } from 'node:http';
import { exchange } from './exchange.mjs';

/**
 * Runs a shop with two lamps in its database, and two customers who order concurrently.
 *
 * @param {() => unknown} open connects to the database, and returns a function that sells a lamp in a transaction and returns the remaining stock
 */
export async function exchangeSales(open) {
  await exchange({
    serve() {
      const opened = Promise.resolve(open());
      createServer(async (_request, response) => {
        const sell = await opened;
        response.end(String(await sell()));
      }).listen(80);
    },
    async runClient() {
      const sales = [fetch('http://server'), fetch('http://server')];
      const left = sales.map(async (sale) => (await sale).text());
      deepEqual((await Promise.all(left)).sort(), ['0', '1']);
    },
  });
}
