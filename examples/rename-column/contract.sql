alter table customers drop column name;
drop function copy_name cascade;
