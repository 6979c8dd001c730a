package dev.cascade.importer.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.manifest.Texts;
import dev.cascade.importer.stack.Found;
import dev.cascade.importer.stack.StackReader;
import dev.cascade.importer.stack.StackTable;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, files are path=text, parted by a semicolon; a tilde ends a line. */
@Tag("incident")
class SourceTest {
  private static final String OTHERS =
      Stream.of("stock", "prices", "redis", "postgres")
          .map(
              name ->
                  Texts.deployment(
                          name,
                          name,
                          "ports: [{containerPort: %d}]"
                              .formatted(
                                  name.equals("redis")
                                      ? 6379
                                      : name.equals("postgres") ? 5432 : 80))
                      + Texts.service(name))
          .collect(Collectors.joining());

  private static Draft read(String manifest, String files) {
    return Texts.readFirst(
        Stream.concat(
                Stream.of("all.yaml", manifest),
                Stream.of(
                        files
                            .replace("RES/", "web/src/main/resources/")
                            .replace('~', '\n')
                            .split("; ", -1))
                    .flatMap(file -> Stream.of(file.split("=", 2))))
            .toArray(String[]::new));
  }

  /** A variable without a value is in a Secret that the files lack. */
  private static Draft cluster(String variables, String files) {
    String env =
        Stream.of(variables.split(" ", -1))
            .filter(one -> !one.equals("-"))
            .map(one -> one.split("=", 2))
            .map(
                pair ->
                    "{name: %s, %s}"
                        .formatted(
                            pair[0],
                            pair.length == 1
                                ? "valueFrom: {secretKeyRef: {name: s, key: k}}"
                                : "value: '" + pair[1] + "'"))
            .collect(Collectors.joining(", "));
    return read(
        Texts.deployment("web", "web", "env: [" + env + "]") + Texts.service("web") + OTHERS,
        files);
  }

  /** The targets of web; a question mark follows a guessed one. */
  private static String calls(Draft draft) {
    return draft.service("web").dependencies().entrySet().stream()
        .map(one -> one.getKey() + (one.getValue() instanceof Origin.Guessed ? "?" : ""))
        .sorted()
        .reduce((a, b) -> a + " " + b)
        .orElse("-");
  }

  private static StackReader reader(Draft draft) {
    return new StackReader(StackTable.BUNDLED, draft.service("web"), draft.notes);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
    - | RES/application.properties=a.url=http://stock | stock
    A_BASE_URL=http://prices | RES/application.properties=a.base-url=http://stock | prices
    A_URL | RES/application.properties=a.url=http://stock | -
    - | RES/application.yml=a.url: http://${PEER:stock}/x | stock
    PEER=prices | RES/application.yml=a.url: http://${PEER:stock}/x | prices
    - | RES/application.yml=a: {url: 'http://stock', enabled: false} | -
    - | RES/application.yml=a.url: http://stock; RES/application-x.yml=a.url: http://prices | stock
    SPRING_PROFILES_ACTIVE=y,x | RES/application-y.yml=a.url: http://stock; RES/application-x.yml=a.url: http://prices | prices
    - | RES/application-x.yml=a.url: http://prices; web/Dockerfile=FROM java~CMD ["java","-Dspring.profiles.active=x"] | prices
    - | RES/application.properties=%prod.a.url=http://stock~%dev.a.url=http://prices~a.url=http://prices | stock
    - | RES/application.yml=spring: {application.name: web, config.import: 'configserver:'}~a.url: http://stock; conf/web.yml=a.url: http://prices | prices
    - | web/appsettings.json={"A": "http://stock"}; web/appsettings.Production.json={ // live~"A": "http://prices",} | prices
    DOTNET_ENVIRONMENT=Staging | web/appsettings.json={"A": "http://stock"}; web/appsettings.Production.json={"A": "http://prices"} | stock
    DOTNET_ENVIRONMENT=A ASPNETCORE_ENVIRONMENT=B | web/a.csproj=m; web/appsettings.A.json={"A": "http://stock"}; web/appsettings.B.json={"A": "http://prices"} | stock
    Apis__1=http://prices | web/appsettings.json={"Apis": ["http://stock", "http://old"]} | prices stock
    - | RES/application.properties=a.url=\\~  http://stock~#---~spring.config.activate.on-profile=x~a.url=http://prices | stock
    - | RES/application.yml=a.url: http://stock; RES/application_old.yml=a.url: http://prices | stock
    SPRING_PROFILES_ACTIVE=x | RES/application.yml=spring.config.activate.on-profile: x~a.url: http://prices~---~a.url: http://stock | stock
    - | RES/application.yml=spring.config.import: classpath:/c/a.yml~a.url: http://stock; RES/c/a.yml=spring.config.import: classpath:c/a.yml~a.url: http://prices | prices
    - | RES/application.yml=spring.config.import: [classpath:application-db.yml]; lib/src/main/resources/application-db.yml=a.url: http://prices | prices
    - | RES/application.yml=spring.config.import: a.yml~---~a.url: http://stock; RES/a.yml=a.url: http://prices | stock
    SPRING_PROFILES_ACTIVE=x SPRING_CONFIG_IMPORT=classpath:a.yml | RES/application-x.yml=a.url: http://stock; RES/a.yml=b: c; RES/a-x.yml=a.url: http://prices | prices
    SPRING_PROFILES_ACTIVE=x | RES/application.yml=spring: {application.name: web, config.import: 'configserver:'}; conf/web.yml=a.url: http://prices; conf/application-x.yml=a.url: http://stock | stock
    Apis__A=http://prices | web/appsettings.json={"Apis": {"A": "http://stock"}} | prices
    - | web/config/database.yml=production:~  adapter: postgresql~  host: <%= ENV.fetch("H") { "postgres" } %> | postgres
    DATABASE_URL=postgres://postgres/a | web/config/database.yml=production: {adapter: mysql2, host: old} | postgres
    - | web/Dockerfile=FROM nginx~COPY a.conf /etc/nginx/conf.d/; web/a.conf=server { location / { proxy_pass http://stock;} } | stock
    - | web/package.json={"dependencies": {"pg": "8"}, "devDependencies": {"redis": "4"}} | postgres?
    REDIS_HOST=redis | web/package.json={"name": "web"} | redis
    REDIS_HOST=redis | web/package.json={"name": "web"}; web/yarn.lock=express@4 | -
    REDIS_HOST=redis | sdk/web/package.json={"name": "web"}; sdk/web/yarn.lock=axios@1; main/package.json={}; main/Dockerfile=FROM node | redis
    REDIS_HOST=redis | web/package.json={"name": "web"}; web/yarn.lock=ioredis@5 | redis
    REDIS_HOST=redis | hr-web/package.json={"name": "web"}; hr-web/yarn.lock=express@4 | redis
    REDIS_HOST=redis | web/package.json={"name": "web"}; web/yarn.lock=vite@4; web/composer.json={} | redis
    REDIS_HOST=redis | web/build.gradle=implementation 'org.springframework:spring-web' | -
    REDIS_HOST=redis | web/build.gradle=implementation 'com.acme:platform' | redis
    REDIS_HOST=redis | web/build.gradle=implementation project(':common'); common/build.gradle=api 'org.springframework.data:spring-data-redis' | redis
    """)
  void callsFollowTheEffectiveSettingsAndTheDrivers(
      String variables, String files, String targets) {
    assertThat(calls(cluster(variables, files))).isEqualTo(targets);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
    - | RES/application.properties=a=b~server.tomcat.threads.max=${T:30} | tomcat 30 | application.properties:2
    T=7 | RES/application.properties=server.tomcat.threads.max=${T:30} | tomcat 7 | all.yaml:8
    JAVA_OPTS=-Dserver.tomcat.threads.max=3 SPRING_APPLICATION_JSON={"server.tomcat.threads.max":4} | web/pom.xml=m | tomcat 4 | all.yaml:8
    - | RES/application.properties=spring.threads.virtual.enabled=true~server.tomcat.threads.max=30~server.tomcat.max-connections=900 | tomcat-virtual 900 | application.properties:3
    SPRING_THREADS_VIRTUAL_ENABLED=false | RES/application.properties=spring.threads.virtual.enabled=true~server.tomcat.threads.max=30 | tomcat 30 | application.properties:2
    - | web/Dockerfile=FROM ruby~ENV RAILS_ENV "live"; web/config/puma.rb=threads 2, 2; web/config/puma/live.rb=threads 7, 7 | puma 7 | live.rb:1
    RAILS_ENV=production | web/Dockerfile=FROM ruby~CMD sidekiq -e live; web/config/sidekiq.yml=:concurrency: 2~live:~  :concurrency: 9 | sidekiq 9 | sidekiq.yml:3
    GUNICORN_CMD_ARGS=--config=g.py WEB_CONCURRENCY=2 | web/Dockerfile=FROM python~CMD gunicorn; web/g.py=workers = 6 | gunicorn 6 | g.py:1
    RAILS_MAX_THREADS=9 PUMA_MAX_THREADS=4 | web/config/puma.rb=port 80 | puma 4 | all.yaml:8
    RAILS_MAX_THREADS=9 | web/config/puma.rb=threads 2, 2 | puma 2 | puma.rb:1
    - | web/config/puma.rb=n = ENV.fetch("T", 3).to_i~threads n, n | puma 3 | puma.rb:1
    T=8 | web/config/puma.rb=n = Integer(ENV.fetch("T") { 3 })~threads 1, n | puma 8 | all.yaml:8
    - | web/Dockerfile=FROM ruby~CMD sidekiq; web/config/sidekiq.yml=:concurrency: 2~production:~  :concurrency: 9 | sidekiq 9 | sidekiq.yml:3
    RAILS_ENV=staging | web/Dockerfile=FROM ruby~CMD sidekiq; web/config/sidekiq.yml=:concurrency: 2~production:~  :concurrency: 9 | sidekiq 2 | sidekiq.yml:1
    - | web/Dockerfile=FROM python~CMD ["gunicorn", "-w", "3"] | gunicorn 3 | Dockerfile:2
    - | web/Dockerfile=FROM python~COPY g.py /etc/a.py~CMD gunicorn -c /etc/a.py; web/g.py=workers = int(os.getenv("W", "6")) | gunicorn 6 | g.py:1
    - | web/Dockerfile=FROM python~CMD ["./run.sh"]; web/run.sh=#!/bin/sh~migrate~exec gunicorn -w ${W:-4} | gunicorn 4 | run.sh:3
    - | RES/application.properties=server.tomcat.threads.max 17 | tomcat 17 | application.properties:1
    - | web/Dockerfile=FROM python~CMD gunicorn; web/gunicorn.conf.py=workers = 3~\"""Large hosts:~workers = 8~\""" | gunicorn 3 | gunicorn.conf.py:1
    - | web/config/puma.rb=threads 2, 2~=begin~threads 8, 8~=end | puma 2 | puma.rb:1
    - | web/config/puma.rb=puts <<-TIP~workers 8~  TIP~threads 2, 2~__END__~threads 8, 8 | puma 2 | puma.rb:4
    SERVER_TOMCAT_THREADS_MAX=12 | Hr.Web/Dockerfile=FROM python~CMD gunicorn -w 3 | tomcat 12 | all.yaml:8
    - | Hr.Web/Dockerfile=FROM python~CMD gunicorn -w 3 | gunicorn 3 | Dockerfile:2
    """)
  void limitsHaveThePlaceOfTheirNumber(
      String variables, String files, String server, String place) {
    Found found = reader(cluster(variables, files)).program().orElseThrow();

    assertThat(found.stack().name() + " " + found.slots()).isEqualTo(server);
    assertThat(found.stated().get(found.slotsKey()).origin().place()).endsWith(place);
  }

  @Test
  void railsPoolIsThatOfItsEnvironment() {
    StackReader reader =
        reader(
            cluster(
                "RAILS_ENV=production",
                "web/config/database.yml=default: &d~  pool: <%= ENV['P'] || 2 %>~test: {pool: 9}~production:~  <<: *d"));

    Keys stated =
        reader
            .client(new StackReader.Target("postgres", "sql", "postgres", List.of()), null)
            .stated();

    assertThat(Texts.settings(stated)).containsExactly("connectionPool.maxConnections=2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    - | web/config/puma.rb=if big?~  workers 8~end | 5 | Left out: workers
    - | web/config/puma.rb=threads 2, 2~if big?~  threads 8, 8~end | 2 | an override of threads
    - | web/config/puma.rb=threads 2, 2~threads 8, 8 if big? | 2 | an override of threads
    - | web/config/puma.rb=threads 2, 2~if big? then threads 8, 8 end | 2 | an override of threads
    - | web/config/puma.rb=n = 2~n *= 4~threads n, n | 5 | Left out: threads
    - | web/Dockerfile=FROM ruby~CMD sidekiq; web/config/sidekiq.yml=<% if big? %>~:concurrency: 9~<% end %> | 5 | Left out: threads
    - | RES/application.properties=spring.config.import=classpath:a.yml | 200 | spring.config.import is not read
    - | RES/application.properties=spring.config.import=optional:consul: | 200 | spring.config.import is not read
    - | RES/application.yml=spring.profiles.active: @profile@ | 200 | lack the active profile
    SERVER_TOMCAT_THREADS_MAX=3 | RES/bootstrap.yml=spring: {application.name: web, cloud.config.uri: x}; conf/web.yml=server.tomcat.threads.max: 9 | 3 | override the config server
    - | web/Dockerfile=FROM python~CMD gunicorn -c /etc/lost.py | 1 | that the command names was not found
    - | RES/application.yml=server.tomcat.accept-count: 5~server.tomcat.threads:~  max:\u00a017 | 200 | no-break space
    """)
  void uncertainSettingGetsANote(String variables, String files, int slots, String text) {
    Draft draft = cluster(variables, files);

    assertThat(reader(draft).program().orElseThrow().slots()).isEqualTo(slots);
    assertThat(Texts.notesOf(draft, Draft.Note.Kind.GAP)).anyMatch(note -> note.contains(text));
  }

  @Test
  void mountedFileFollowsTheActiveProfile() {
    Draft draft =
        read(
            "services: {web: {image: a/web, environment: [SPRING_PROFILES_ACTIVE=prod], volumes: ['./application.yml:/config/application.yml']}, stock: {image: a/stock}}",
            "application.yml=server.tomcat.threads.max: 10~a.url: http://stock:80~---~spring.config.activate.on-profile: prod~server.tomcat.threads.max: 4~a.url: ''");

    assertThat(reader(draft).program().orElseThrow().slots()).isEqualTo(4);
    assertThat(calls(draft)).isEqualTo("-");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    a: {build: {context: ., dockerfile: x/Dockerfile}} | x/Dockerfile=FROM go; x/go.mod=m | x for a
    a: {image: s/one} | x/go.mod=m; skaffold.yaml=build: {artifacts: [{image: one, context: x}]} | x for a
    a: {image: s/one} | x/go.mod=m; ci/compose.yaml=services: {b: {image: s/one, build: ../x}} | x for a
    a: {image: s/shop-cart}, b: {image: s/shop-tax} | cart/go.mod=m; src/TaxService/a.csproj=m | cart for a, src/TaxService for b
    a: {image: s/one}, b: {image: s/one} | Gemfile=m | . for a, . for b
    a: {image: s/one}, b: {image: t/two} | Gemfile=m; README.md=# Two | . for b
    a: {image: s/one}, b: {image: t/two} | Gemfile=m | -
    a: {image: vendor/swagger-ui} | ui/package.json=m | -
    a: {image: s/x}, b: {image: s/y}, c: {image: vendor/ui} | x/go.mod=m; y/go.mod=m; ui/go.mod=m | x for a, y for b
    a: {image: s/cart} | v1/cart/go.mod=m; v2/cart/go.mod=m | -
    a: {image: s/cart} | examples/cart/go.mod=m | -
    """)
  void noteNamesTheLinkedFolders(String services, String files, String links) {
    assertThat(
            read("services: {" + services + "}", files).notes.stream()
                .map(Draft.Note::text)
                .filter(note -> note.startsWith("The source folders")))
        .isEqualTo(
            links.equals("-") ? List.of() : List.of("The source folders are: " + links + "."));
  }

  @Test
  void generatedFilesNeitherFailNorShowAPassword() {
    List<String> pieces =
        List.of(
            "~",
            "~  ",
            "a.url: ",
            "threads ",
            "n = ",
            "n",
            "${",
            "${a.url}",
            "}",
            "{",
            "\"",
            "<%= ",
            " %>",
            "ENV.fetch(\"A\", ",
            ")",
            "$1",
            "\\",
            "/*",
            "//",
            "<!--",
            "<dependency>",
            "api '",
            "COPY ",
            "CMD ",
            "FROM a~",
            "../",
            "*",
            " ",
            "---",
            "~db.password: Xq7hunter2~",
            "~db.url: mysql://u:Xq7hunter2@h/d~");
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      String files =
          Stream.of(
                  "RES/application.yml",
                  "RES/application.properties",
                  "web/appsettings.json",
                  "web/config/puma.rb",
                  "web/config/database.yml",
                  "web/pom.xml",
                  "web/Dockerfile",
                  "skaffold.yaml")
              .map(
                  name ->
                      name
                          + "="
                          + random
                              .ints(random.nextInt(12), 0, pieces.size())
                              .mapToObj(pieces::get)
                              .collect(Collectors.joining()))
              .collect(Collectors.joining("; "));
      Draft draft = cluster("A=Xq7hunter2", files);
      String server =
          reader(draft).program().map(found -> Texts.settings(found.stated())).toString();

      assertThat(server + draft.notes + draft.service("web").dependencies())
          .as(files)
          .doesNotContain("hunter2");
    }
  }

  @Test
  void settingsBetweenDrawnPythonTextsAreTheOnlyOnes() {
    List<String> texts =
        List.of(
            "QQQ~workers = 8~QQQ",
            "a = rDDD it's~workers = 8~QQQ DDD",
            "# DDD",
            "b = \"QQQ\"",
            "c = '#' + DDD~workers = 8 \\DDD~DDD",
            "d = ''",
            "DDDshortDDD");
    Random random = new Random(82);
    Supplier<String> drawn =
        () -> random.ints(3, 0, texts.size()).mapToObj(texts::get).collect(Collectors.joining("~"));
    for (int i = 0; i < 20; i++) {
      String script =
          (drawn.get() + "~workers = 3~" + drawn.get()).replace('Q', '\'').replace('D', '"');

      assertThat(
              reader(
                      cluster(
                          "-",
                          "web/Dockerfile=FROM python~CMD gunicorn; web/gunicorn.conf.py="
                              + script))
                  .program()
                  .orElseThrow()
                  .slots())
          .as(script)
          .isEqualTo(3);
    }
  }
}
