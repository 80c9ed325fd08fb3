-- The tables of the shop, with enough stock for every order.
create table items (id text primary key, stock integer not null);
create table orders (id bigserial primary key, item text not null references items, customer text not null);

insert into items values ('lamp', 1000000);
