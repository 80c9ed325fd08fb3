import { createServer } from 'node:http';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', () => {});

async function sell() {
  const { rows } = await pool.query(`select stock from items where id = 'lamp'`);
  if (rows[0].stock === 0) return 409;
  await pool.query(`update items set stock = stock - 1 where id = 'lamp'`);
  return 201;
}

createServer(async (request, response) => {
  response.writeHead(await sell().catch(() => 503)).end();
}).listen(process.env.PORT);
