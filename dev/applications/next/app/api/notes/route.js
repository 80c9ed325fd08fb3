import { Pool } from 'pg';

const pool = new Pool({ connectionString: process.env.DATABASE_URL });

/** Lists the notes. */
export async function GET() {
  return Response.json((await pool.query('select id, text from notes order by id')).rows);
}

/** Adds a note. */
export async function POST(request) {
  const { text } = await request.json();
  const { rows } = await pool.query('insert into notes (text) values ($1) returning id', [text]);
  return Response.json(rows[0], { status: 201 });
}
