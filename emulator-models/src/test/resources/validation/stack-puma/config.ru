# ActiveRecord's pool at its defaults.
require "active_record"

ActiveRecord::Base.establish_connection("postgresql://shop@127.0.0.1:$(db)/postgres")

run(lambda do |request|
  if request["PATH_INFO"] == "/item"
    ActiveRecord::Base.connection_pool.with_connection { |connection| connection.execute("SELECT pg_sleep(0.2)") }
  else
    sleep 0.02
  end
  [200, {}, []]
end)
