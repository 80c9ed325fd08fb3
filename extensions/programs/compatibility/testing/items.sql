create table items (id serial primary key, name text unique, stock int);
insert into items (name, stock) values ('lamp', 2);
