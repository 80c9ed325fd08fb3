import { deepEqual, equal } from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import grpc from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const file = fileURLToPath(new URL('parts/shop.proto', import.meta.url));
const { Shop } = grpc.loadPackageDefinition(loadSync(file, { longs: Number })).shop;

const stock = new Map([['lamp', 3]]);

const implementation = {
  order({ request: item, metadata }, done) {
    const left = (stock.get(item.name) ?? 0) - item.count;
    if (left < 0) {
      done({ code: grpc.status.FAILED_PRECONDITION, details: `no ${item.name} is left` });
      return;
    }
    stock.set(item.name, left);
    done(null, { id: `${metadata.get('customer')[0]}-${left}`, item });
  },
  async watch(call) {
    let last;
    while (last !== 0 && !call.cancelled) {
      const left = stock.get(call.request.name);
      if (left !== last) call.write({ left });
      last = left;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    call.end();
  },
};

await exchange({
  serve() {
    const server = new grpc.Server();
    server.addService(Shop.service, implementation);
    server.bindAsync('0.0.0.0:50051', grpc.ServerCredentials.createInsecure(), (error) => {
      if (error) throw error;
    });
  },
  async runClient() {
    const shop = new Shop('server:50051', grpc.credentials.createInsecure());
    const metadata = new grpc.Metadata();
    metadata.set('customer', 'ann');
    const order = (item) =>
      new Promise((resolve, reject) => {
        shop.order(item, metadata, { deadline: Date.now() + 2000 }, (error, receipt) => {
          if (error) reject(error);
          else resolve(receipt);
        });
      });
    const seen = [];
    const watching = shop.watch({ name: 'lamp' });
    const first = new Promise((resolve) => watching.once('data', resolve));
    watching.on('data', ({ left }) => seen.push(left));
    const end = new Promise((resolve) => watching.on('end', resolve));
    await first;
    const item = { name: 'lamp', count: 2 };
    deepEqual(await order(item), { id: 'ann-1', item });
    const { code, details } = await order(item).catch((error) => error);
    deepEqual([code, details], [grpc.status.FAILED_PRECONDITION, 'no lamp is left']);
    await order({ name: 'lamp', count: 1 });
    await end;
    equal(seen.at(-1), 0);
    shop.close();
  },
});
