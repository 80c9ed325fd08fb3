create table notes (words text);
