create table payments (id serial primary key, "order" text not null, amount integer not null);
