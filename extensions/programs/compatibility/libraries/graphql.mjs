import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { buildSchema, graphql } from 'graphql';
import { createSchema, createYoga } from 'graphql-yoga';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const typeDefs = `
  type Item { name: String!, left: Int! }
  type Query { item(name: String!): Item }
  type Mutation { buy(name: String!): Item! }`;

await exchange({
  serve() {
    const left = new Map([['lamp', 2]]);
    const item = (_parent, { name }) => (left.has(name) ? { name, left: left.get(name) } : null);
    const buy = (_parent, { name }) => ({ name, left: left.set(name, left.get(name) - 1).get(name) });
    const schema = createSchema({ typeDefs, resolvers: { Query: { item }, Mutation: { buy } } });
    createServer(createYoga({ schema })).listen(80);
  },
  async runClient() {
    const callServer = async (query) => {
      const headers = { 'content-type': 'application/json' };
      const options = { method: 'POST', headers, body: JSON.stringify({ query }) };
      return (await fetch('http://server/graphql', options)).json();
    };
    deepEqual(await callServer('mutation { buy(name: "lamp") { left } }'), { data: { buy: { left: 1 } } });
    deepEqual(await callServer('{ item(name: "lamp") { name left } }'), {
      data: { item: { name: 'lamp', left: 1 } },
    });
    const source = '{ item(name: "desk") { left } }';
    const { data } = await graphql({
      schema: buildSchema(typeDefs),
      source,
      rootValue: { item: () => null },
    });
    deepEqual([data.item, (await callServer(source)).data.item], [null, null]);
  },
});
