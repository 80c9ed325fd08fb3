insert into notes values ('once');
