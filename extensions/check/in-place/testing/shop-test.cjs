const assert = require('node:assert');
const { once } = require('node:events');
const { httpServer, login, query } = require('./shop.cjs');

/** Passes only if the rows and the sequences are as the test has left them. `post` returns a status and a body. */
async function testShop(post) {
  login.userOf = () => 'ann';
  await query('truncate orders restart identity; update items set stock = 1; update counters set value = 0');
  const check = async (path, body, expected) =>
    assert.equal(JSON.stringify(await post(path, body)), expected);
  await check('/orders', { item: 'lamp' }, '[201,{"id":1}]');
  await check('/orders', { item: 'lamp' }, '[409,{}]');
  await check('/visits', {}, '[200,{"value":1}]');
  await check('/orders', { item: 'desk' }, '[201,{"id":2}]');
  assert.equal((await query('select * from orders')).length, 2);
}

/** Returns a function that sends requests to a port. */
function postTo(port) {
  return async (path, body = {}) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
    });
    return [response.status, await response.json()];
  };
}

/** Serves the shop in this process while some work is done with it. */
async function withShop(work) {
  const server = httpServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    await work(postTo(server.address().port));
  } finally {
    server.close().closeAllConnections();
  }
}

module.exports = { postTo, testShop, withShop };
