const assert = require('node:assert');
const { once } = require('node:events');
const { createServer } = require('node:http');
const mariadb = require('mariadb');

const [url, step] = process.argv.slice(2);
const { hostname, port, username, password } = new URL(url);
const SERVER = { host: hostname, port, user: username, password, allowPublicKeyRetrieval: true };

async function create() {
  const admin = await mariadb.createConnection({ ...SERVER, multipleStatements: true });
  await admin.query(`create database bank; use bank;
    create table accounts (name varchar(20) primary key, balance int);
    insert into accounts values ('ann', 10), ('bob', 0)`);
}

async function test() {
  const pool = mariadb.createPool({ ...SERVER, database: 'bank' });
  const single = await mariadb.createConnection({ ...SERVER, database: 'bank' });
  const transfer = async (database) => {
    await database.query("update accounts set balance = balance - 1 where name = 'ann'");
    await database.query("update accounts set balance = balance + 1 where name = 'bob'");
    return 200;
  };
  const server = createServer(async (request, response) =>
    response.writeHead(await transfer(request.url === '/pooled' ? pool : single).catch(() => 500)).end(),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  for (const path of ['/pooled', '/single']) {
    const { status } = await fetch(`http://127.0.0.1:${server.address().port}${path}`, { method: 'POST' });
    assert.equal(status, 200);
  }
}

void { create, test }[step]().then(() => process.exit());
