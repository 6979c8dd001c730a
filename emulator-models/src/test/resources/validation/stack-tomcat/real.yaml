runs: 3
duration: 80
warmup: 10
trigger: 12
slow: 0.9
programs:
  db: {software: postgres}
application:
  source: stack-tomcat/Shop.java
  command: >-
    java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
    -cp `printf '/usr/share/java/%s.jar:' tomcat10-embed-core tomcat10-annotations-api HikariCP slf4j-api postgresql` Shop.java
  packages: {Tomcat: libtomcat10-embed-java, HikariCP: libhikaricp-java, pgJDBC: libpostgresql-jdbc-java}
loads:
  home: {target: app, path: /, timeout: 5}
  items: {target: app, path: /item, timeout: 5}
variants:
  overload: {misses: [items_p50]}
  frozen:
    misses: [items_failed, items_p50]
    loads: {items: {timeout: 60}} # so that only the server fails them
    steps: [{at: 12, action: freeze, program: db}, {at: 50, action: thaw, program: db}]
