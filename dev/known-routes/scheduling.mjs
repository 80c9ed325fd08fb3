import { Router } from 'express';
import { first, list, pool, refuse, transaction } from './connections.mjs';

export const scheduling = Router();

scheduling.get('/shifts/:id', list('select * from shift_staff where shift_id = $1 order by doctor'));
scheduling.post('/shifts/:id/leave', async (req, res) => {
  const values = [req.params.id, req.user];
  await transaction(async (tx) => {
    const others = 'select 1 from shift_staff where shift_id = $1 and doctor <> $2 and on_call';
    if (!(await first(tx, others, values))) refuse(409, 'somebody must stay on call');
    await tx.query('update shift_staff set on_call = false where shift_id = $1 and doctor = $2', values);
  }, 'repeatable read');
  res.json({ onCall: false });
});

scheduling.get('/rooms/:id/bookings', list('select * from room_bookings where room_id = $1 order by starts'));
scheduling.post('/rooms/:id/bookings', async (req, res) => {
  const slot = [req.params.id, req.body.starts, req.body.ends];
  const booking = await transaction(async (tx) => {
    const overlap =
      'select id from room_bookings where room_id = $1 and ends > $2 and starts < $3 for update';
    if (await first(tx, overlap, slot)) refuse(409, 'the room is taken');
    const insert =
      'insert into room_bookings (room_id, starts, ends, owner) values ($1, $2, $3, $4) returning *';
    return first(tx, insert, [...slot, req.user]);
  });
  res.status(201).json(booking);
});

scheduling.get('/desks/:id/reservations', list('select * from desk_reservations where desk_id = $1'));
scheduling.post('/desks/:id/reservations', async (req, res) => {
  const slot = [req.params.id, req.body.day];
  const taken = await first(pool, 'select 1 from desk_reservations where desk_id = $1 and day = $2', slot);
  if (taken) refuse(409, 'the desk is taken');
  try {
    const insert = 'insert into desk_reservations (desk_id, day, owner) values ($1, $2, $3) returning *';
    res.status(201).json(await first(pool, insert, [...slot, req.user]));
  } catch (error) {
    if (error.code === '23505') refuse(409, 'the desk is taken');
    throw error;
  }
});

scheduling.get('/jobs', list('select * from jobs order by id'));
scheduling.post('/jobs/claim', async (req, res) => {
  const job = await transaction(async (tx) => {
    const next = await first(
      tx,
      `select id from jobs where leased_until is null or leased_until < now()
       order by id limit 1 for update skip locked`,
    );
    if (!next) refuse(404, 'no job is waiting');
    const lease =
      "update jobs set worker = $2, leased_until = now() + '1 hour' where id = $1 returning id, task";
    return first(tx, lease, [next.id, req.user]);
  });
  res.json(job);
});
