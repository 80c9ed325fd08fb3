import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { Command } from 'commander';
import dotenv from 'dotenv';
import yargs from 'yargs';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    writeFileSync('/shop.env', 'CURRENCY="EUR" # or another\nRATE=1.5\n');
    dotenv.config({ path: '/shop.env', quiet: true });
    const args = ['--items', 'lamp', 'desk', '--port', '80'];
    const command = new Command().option('--items <names...>').option('-p, --port <number>', 'port', Number);
    const { items, port } = command.parse(args, { from: 'user' }).opts();
    const parsed = yargs(args)
      .option('items', { array: true })
      .option('port', { type: 'number' })
      .parseSync();
    const { CURRENCY, RATE } = process.env;
    const seen = { items, port, yargs: [parsed.items, parsed.port], CURRENCY, RATE };
    createServer((_request, response) => response.end(JSON.stringify(seen))).listen(port);
  },
  async runClient() {
    const items = ['lamp', 'desk'];
    const seen = await (await fetch('http://server')).json();
    deepEqual(seen, { items, port: 80, yargs: [items, 80], CURRENCY: 'EUR', RATE: '1.5' });
  },
});
