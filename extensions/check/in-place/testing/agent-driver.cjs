/* Runs the functions that `AgentProcess` sends as messages, or as the bodies of requests. */
const { once } = require('node:events');
const { createServer } = require('node:http');
const net = require('node:net');
const { json } = require('node:stream/consumers');
const { runInThisContext } = require('node:vm');

const tools = {
  require,
  kept: {},
  from: (file, call, ...args) => runInThisContext('(call, args) => call(...args)', file)(call, args),
  connect: (port, file = '/client.js') => tools.from(file, net.connect, port, '127.0.0.1'),
  exchange(socket, text) {
    if (text !== undefined) socket.write(text);
    return once(socket, 'data').then(String, ({ message }) => message);
  },
};

async function run({ code, args }, exchange) {
  try {
    return (await runInThisContext(`(${code})`)({ ...tools, ...exchange }, ...args)) ?? null;
  } catch (error) {
    return `thrown: ${error.message}`;
  }
}

const server = createServer(async (request, response) => {
  const result = await run(await json(request), { request, response });
  if (!response.headersSent) response.end(JSON.stringify(result));
});
server.listen(0, '127.0.0.1', () => process.send(server.address().port));
process.on('message', async (message) => process.send({ result: await run(message) }));
