alter table notes add column is_read boolean not null default false;
