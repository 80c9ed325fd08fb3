import { Router } from 'express';
import { first, found, list, pool, refuse, show, transaction } from './connections.mjs';

export const content = Router();

content.get('/wiki/:slug', show('select * from wiki_pages where slug = $1'));
content.put('/wiki/:slug', async (req, res) => {
  const { slug } = req.params;
  const { text, version } = req.body;
  const page = await found(pool, 'select version from wiki_pages where slug = $1', [slug]);
  if (page.version !== version) refuse(409, 'somebody else has edited the page');
  const save = 'update wiki_pages set text = $2, version = $3 where slug = $1 returning *';
  res.json(await first(pool, save, [slug, text, version + 1]));
});

content.get('/documents/:id', show('select * from documents where id = $1'));
content.put('/documents/:id', async (req, res) => {
  const { id } = req.params;
  const { text, version } = req.body;
  await found(pool, 'select version from documents where id = $1', [id]);
  const save = 'update documents set text = $2, version = $3 + 1 where id = $1 and version = $3 returning *';
  res.json((await first(pool, save, [id, text, version])) ?? refuse(409, 'somebody else has edited it'));
});

content.get('/threads/:id', show('select * from threads where id = $1'));
content.delete('/threads/:id/comments/:comment', async (req, res) => {
  const { id, comment } = req.params;
  await transaction(async (tx) => {
    const hide = 'update comments set deleted = true where thread_id = $1 and id = $2 returning id';
    await found(tx, hide, [id, comment]);
    await tx.query('update threads set comment_count = comment_count - 1 where id = $1', [id]);
  });
  res.status(204).end();
});

content.get('/pull-requests/:id/reviewers', list('select name from reviewers where pull_request = $1'));
content.put('/pull-requests/:id/reviewers', async (req, res) => {
  const { id } = req.params;
  await transaction(async (tx) => {
    await tx.query('delete from reviewers where pull_request = $1', [id]);
    await tx.query(
      'insert into reviewers (pull_request, name) select $1, unnest($2::text[]) on conflict do nothing',
      [id, req.body.names],
    );
  });
  res.json(req.body);
});

content.get('/photos/:id', show('select * from photos where id = $1'));
content.put('/photos/:id/like', async (req, res) => {
  const { id } = req.params;
  await transaction(async (tx) => {
    const like = 'insert into photo_likes (photo_id, name) values ($1, $2) on conflict do nothing';
    const { rowCount } = await tx.query(like, [id, req.user]);
    if (rowCount === 1) await tx.query('update photos set like_count = like_count + 1 where id = $1', [id]);
  });
  res.status(204).end();
});

content.get('/labels', list('select * from labels order by name'));
content.post('/labels', async (req, res) => {
  const values = [req.body.name];
  const find = () => first(pool, 'select * from labels where name = $1', values);
  const create = () =>
    first(pool, 'insert into labels (name) values ($1) on conflict do nothing returning *', values);
  res.json((await find()) ?? (await create()) ?? (await find()));
});

const auditContext = { actor: undefined };

function identifyActor(req, _res, next) {
  auditContext.actor = req.user;
  next();
}

content.get('/contracts/:id/audit', list('select * from contract_audit where contract_id = $1 order by id'));
content.patch('/contracts/:id', identifyActor, async (req, res) => {
  const values = [req.params.id, req.body.terms];
  const contract = await transaction(async (tx) => {
    const saved = await found(tx, 'update contracts set terms = $2 where id = $1 returning *', values);
    const audit = 'insert into contract_audit (contract_id, terms, actor) values ($1, $2, $3)';
    await tx.query(audit, [...values, auditContext.actor]);
    return saved;
  });
  res.json(contract);
});
