import { query, serve } from '../service.ts';

serve({
  add: (name) =>
    query('insert into customers (full_name) values ($1) returning id, full_name as name', [name]),
  find: (id) => query('select id, full_name as name from customers where id = $1', [id]),
});
