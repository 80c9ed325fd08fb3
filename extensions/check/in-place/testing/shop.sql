create table items (name text primary key, stock int not null);
create table orders (id serial primary key, item text not null references items);
create table counters (id int primary key, value int not null);
insert into items values ('lamp', 7), ('desk', 7);
insert into orders (item) values ('desk'), ('desk'), ('lamp');
insert into counters values (1, 42);
