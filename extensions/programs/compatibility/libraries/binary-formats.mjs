import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { deepEqual } from 'node:assert/strict';
import { decode, encode } from 'cbor-x';
import { pack, unpack } from 'msgpackr';
import protobuf from 'protobufjs';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const { root } = protobuf.parse('syntax = "proto3"; message Order { string item = 1; uint32 count = 2; }');
const Order = root.lookupType('Order');
const formats = {
  'cbor-x': { write: encode, read: decode },
  msgpackr: { write: pack, read: unpack },
  protobufjs: {
    write: (order) => Order.encode(Order.fromObject(order)).finish(),
    read: (data) => Order.toObject(Order.decode(data)),
  },
};

await exchange({
  serve() {
    createServer(async (request, response) => {
      const { read, write } = formats[request.url.slice(1)];
      const { item, count } = read(await buffer(request));
      response.end(write({ item, count: count + 1 }));
    }).listen(80);
  },
  async runClient() {
    for (const [name, { read, write }] of Object.entries(formats)) {
      const body = write({ item: 'lamp', count: 1 });
      const answer = await fetch(`http://server/${name}`, { method: 'POST', body });
      deepEqual({ ...read(Buffer.from(await answer.arrayBuffer())) }, { item: 'lamp', count: 2 });
    }
  },
});
