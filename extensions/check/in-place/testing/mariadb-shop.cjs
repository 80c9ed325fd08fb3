const assert = require('node:assert');
const { once } = require('node:events');
const { createServer } = require('node:http');
const mysql = require('mysql2/promise');

const [url, step] = process.argv.slice(2);

// The first login to a new MySQL server needs its public key. The test has started that server on loopback.
const ADMIN = { uri: url, multipleStatements: true, allowPublicKeyRetrieval: true };

async function create() {
  const admin = await mysql.createConnection(ADMIN);
  await admin.query(`create database shop; use shop;
    create table items (name varchar(20) primary key, stock int, doubled int as (stock * 2));
    create table orders (id int auto_increment primary key, item varchar(20), foreign key (item) references items (name));
    create view available as select name, stock from items;
    create trigger lower_case before insert on orders for each row set new.item = lower(new.item);
    insert into items (name, stock) values ('lamp', 7), ('desk', 7);
    insert into orders (item) values ('desk')`);
}

async function dump() {
  const admin = await mysql.createConnection(ADMIN);
  const [results] = await admin.query(
    'show databases; select * from shop.items; select * from shop.orders; show create table shop.orders',
  );
  process.stdout.write(JSON.stringify(results));
}

async function test() {
  const pool = mysql.createPool(`${url}/shop`);
  const query = async (text, ...values) => (await pool.execute(text, values))[0];
  const routes = {
    async '/orders'() {
      const [{ stock }] = await query('select stock from available where name = ?', 'lamp');
      if (stock === 0) return 409;
      await query('update `shop`.`items` set stock = stock - 1 where name = ?', 'lamp');
      await query('insert into shop.orders (item) values (?)', 'LAMP');
      return 201;
    },
    async '/locked'() {
      const connection = await pool.getConnection();
      try {
        await connection.beginTransaction();
        const [[{ stock }]] = await connection.query(
          "select stock from items where name = 'desk' for update",
        );
        await connection.query("update items set stock = ? where name = 'desk'", [stock + 1]);
        await connection.commit();
        return 200;
      } finally {
        connection.release();
      }
    },
  };
  const server = createServer(async (request, response) =>
    response.writeHead((await routes[request.url]?.().catch(() => 500)) ?? 404).end(),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const post = async (path) =>
    (await fetch(`http://127.0.0.1:${server.address().port}${path}`, { method: 'POST' })).status;

  const admin = await mysql.createConnection(ADMIN);
  await admin.query(
    "create database scratch; use scratch; create table t (n int); update shop.items set stock = 1 where name = 'lamp'",
  );
  assert.deepEqual(await query('select database() as name'), [{ name: 'shop' }]);
  await assert.rejects(query('select * from missing'), /'shop\.missing'/);
  assert.deepEqual([await post('/orders'), await post('/orders'), await post('/locked')], [201, 409, 200]);
  await query("insert into orders (item) values ('desk')");
  assert.deepEqual(
    (await query('select id, item from orders order by id')).map(Object.values).join(' '),
    '1,desk 2,lamp 3,desk',
  );

  // A table is replaced by one with the same name and other columns.
  await admin.query('drop table t; create table t (m int); insert into t values (0)');
  routes['/counts'] = () => query('update scratch.t set m = m + 1').then(() => 200);
  assert.equal(await post('/counts'), 200);
}

void { create, dump, test }[step]().then(() => process.exit());
