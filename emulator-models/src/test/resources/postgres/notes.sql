create table note (id text);

create function greet(name text) returns text language plpgsql as $$
begin
  return 'hello ' || upper(name);
end
$$;
