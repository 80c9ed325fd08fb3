import { Router } from 'express';
import { first, found, list, pool, redis, refuse, show, transaction } from './connections.mjs';

export const shop = Router();

shop.get('/products/:id', async (req, res) => {
  const key = `product:${req.params.id}`;
  const cached = await redis.get(key);
  if (cached) return res.json(JSON.parse(cached));
  const product = await found(pool, 'select * from products where id = $1', [req.params.id]);
  await redis.set(key, JSON.stringify(product), 'EX', 86_400);
  return res.json(product);
});
shop.put('/products/:id/price', async (req, res) => {
  const { id } = req.params;
  const product = await transaction(async (tx) => {
    const saved = await found(tx, 'update products set price = $2 where id = $1 returning *', [
      id,
      req.body.price,
    ]);
    await redis.del(`product:${id}`);
    return saved;
  });
  res.json(product);
});

// The key of a cached menu includes its revision, so no entry is ever invalidated.
const menuKey = ({ id, revision }) => `menu:${id}:${revision}`;
const cacheMenu = (menu) => redis.set(menuKey(menu), JSON.stringify(menu), 'EX', 3600).catch(() => {});

shop.get('/menus/:id', async (req, res) => {
  const values = [req.params.id];
  const cached = await redis.get(
    menuKey(await found(pool, 'select id, revision from menus where id = $1', values)),
  );
  if (cached) return res.json(JSON.parse(cached));
  const menu = await found(pool, 'select * from menus where id = $1', values);
  await cacheMenu(menu);
  return res.json(menu);
});
shop.put('/menus/:id', async (req, res) => {
  const menu = await found(
    pool,
    'update menus set dishes = $2, revision = revision + (dishes <> $2)::int where id = $1 returning *',
    [req.params.id, req.body.dishes],
  );
  await cacheMenu(menu);
  res.json(menu);
});

shop.get('/coupons/:code', show('select * from coupons where code = $1'));
shop.post('/coupons/:code/redemptions', async (req, res) => {
  const { code } = req.params;
  const coupon = await found(pool, 'select remaining from coupons where code = $1', [code]);
  if (coupon.remaining === 0) refuse(410, 'the coupon is used up');
  await transaction(async (tx) => {
    const take = 'update coupons set remaining = remaining - 1 where code = $1 and remaining > 0';
    if ((await tx.query(take, [code])).rowCount === 0) refuse(410, 'the coupon is used up');
    await tx.query('insert into redemptions (code, name) values ($1, $2)', [code, req.user]);
  });
  res.status(201).json({ code });
});

shop.get('/auctions/:id', show('select * from auctions where id = $1'));
shop.post('/auctions/:id/bids', async (req, res) => {
  const { id } = req.params;
  const { amount } = req.body;
  let saved;
  while (!saved) {
    const auction = await found(pool, 'select * from auctions where id = $1', [id]);
    if (amount <= auction.price) refuse(409, 'the bid is too low');
    const bids = JSON.stringify([...auction.bids, { bidder: req.user, amount }]);
    const swap = 'update auctions set price = $2, bids = $3 where id = $1 and price = $4 returning *';
    saved = await first(pool, swap, [id, amount, bids, auction.price]);
  }
  res.status(201).json(saved);
});

shop.get('/warehouses', list('select * from warehouses order by id'));
shop.post('/stock-moves', async (req, res) => {
  const { from, to, quantity } = req.body;
  await transaction(async (tx) => {
    const take = 'update warehouses set stock = stock - $2 where id = $1 and stock >= $2';
    if ((await tx.query(take, [from, quantity])).rowCount === 0) refuse(422, 'not enough stock');
    await found(tx, 'update warehouses set stock = stock + $2 where id = $1 returning id', [to, quantity]);
  });
  res.status(201).json(req.body);
});
