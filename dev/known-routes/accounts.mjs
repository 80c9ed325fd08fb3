import { Router } from 'express';
import { first, found, list, pool, redis, refuse, show, transaction } from './connections.mjs';

export const accounts = Router();

accounts.get('/me/preferences', async (req, res) => {
  res.json((await found(pool, 'select preferences from profiles where name = $1', [req.user])).preferences);
});
accounts.patch('/me/preferences', async (req, res) => {
  const profile = await found(pool, 'select preferences from profiles where name = $1', [req.user]);
  const preferences = { ...profile.preferences, ...req.body };
  await pool.query('update profiles set preferences = $2 where name = $1', [req.user, preferences]);
  res.json(preferences);
});

accounts.get('/dashboards/:id', show('select * from dashboards where id = $1'));
accounts.patch('/dashboards/:id/settings', async (req, res) => {
  const { id } = req.params;
  const { owner } = await found(pool, 'select * from dashboards where id = $1', [id]);
  if (owner !== req.user) refuse(403, 'this is not your dashboard');
  const merge = 'update dashboards set settings = settings || $2 where id = $1 returning settings';
  res.json(await first(pool, merge, [id, req.body]));
});

const TRIAL_MESSAGES = 2;

accounts.get('/text-messages', async (_req, res) => {
  res.json((await redis.lrange('sms:queue', 0, -1)).map((message) => JSON.parse(message)));
});
accounts.post('/text-messages', async (req, res) => {
  const key = `sms:used:${req.user}`;
  if (Number(await redis.get(key)) >= TRIAL_MESSAGES) refuse(429, 'the trial quota is used up');
  await redis.multi().incr(key).rpush('sms:queue', JSON.stringify(req.body)).exec();
  res.status(202).json({ queued: true });
});

const ENQUEUE_WITHIN_QUOTA = `
  if tonumber(redis.call('get', KEYS[1]) or 0) >= tonumber(ARGV[1]) then return 0 end
  if redis.call('incr', KEYS[1]) == 1 then redis.call('expire', KEYS[1], 86400) end
  return redis.call('rpush', KEYS[2], ARGV[2])`;

accounts.get('/translations', async (_req, res) => res.json(await redis.lrange('translations:queue', 0, -1)));
accounts.post('/translations', async (req, res) => {
  const keys = [`translations:used:${req.user}`, 'translations:queue'];
  const queued = await redis.eval(ENQUEUE_WITHIN_QUOTA, 2, ...keys, 2, req.body.text);
  if (queued === 0) refuse(429, 'the daily quota is used up');
  res.status(202).json({ queued: true });
});

accounts.get('/members', list('select * from members order by id'));
accounts.post('/members', async (req, res) => {
  const member = await transaction(async (tx) => {
    const insert = 'insert into members (email) values (lower($1)) on conflict do nothing returning *';
    const created = (await first(tx, insert, [req.body.email])) ?? refuse(409, 'the address is registered');
    await tx.query("insert into member_outbox (topic, payload) values ('welcome', $1)", [created]);
    return created;
  });
  res.status(201).json(member);
});

accounts.get('/teams/:id/admins', list('select name from team_admins where team_id = $1 order by name'));
accounts.delete('/teams/:id/admins/:name', async (req, res) => {
  const { id, name } = req.params;
  await transaction(async (tx) => {
    await found(tx, 'select id from teams where id = $1 for no key update', [id]);
    const other = await first(tx, 'select 1 from team_admins where team_id = $1 and name <> $2', [id, name]);
    if (!other) refuse(409, 'a team needs an admin');
    await tx.query('delete from team_admins where team_id = $1 and name = $2', [id, name]);
  });
  res.status(204).end();
});

accounts.get('/workspaces/:slug', show('select * from workspaces where slug = $1 and ready'));
accounts.put('/workspaces/:slug', async (req, res) => {
  const { slug } = req.params;
  // Each step can be repeated, and the workspace is hidden until the last one.
  const { owner } = await first(
    pool,
    `insert into workspaces (slug, owner) values ($1, $2)
     on conflict (slug) do update set slug = excluded.slug returning owner`,
    [slug, req.user],
  );
  if (owner !== req.user) refuse(409, 'the name is taken');
  await pool.query("insert into channels (workspace, name) values ($1, 'general') on conflict do nothing", [
    slug,
  ]);
  await pool.query('update workspaces set ready = true where slug = $1', [slug]);
  res.json({ slug, owner });
});
