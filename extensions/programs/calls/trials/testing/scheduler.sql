create table lease (holder text, token int, expires timestamptz);
insert into lease values ('', 0, '-infinity');
create table jobs (id serial primary key, fired boolean default false);
create table runs (id serial primary key, job int, attempts int default 0, hidden timestamptz default now(), sent boolean default false);
create table receipts (key text primary key, job int);
create table feed (id int primary key);
