import mysql from 'mysql2/promise';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

/** Over a connection to a real MariaDB, which is a node. */
await exchangeSales(() => {
  const database = mysql.createPool({ uri: process.env.MYSQL_URL, ssl: {} });
  return async () => {
    const connection = await database.getConnection();
    await connection.beginTransaction();
    await connection.execute('update items set stock = stock - 1 where name = ?', ['lamp']);
    const [rows] = await connection.query('select stock from items where name = ?', ['lamp']);
    await connection.commit();
    connection.release();
    return rows[0].stock;
  };
});
