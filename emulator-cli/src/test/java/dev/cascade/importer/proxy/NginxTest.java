package dev.cascade.importer.proxy;

import static dev.cascade.importer.manifest.Texts.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Proxy;
import dev.cascade.importer.manifest.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routes and limits in nginx's configuration (issue 47). */
@Tag("incident")
class NginxTest {
  private static final String PROJECT =
      """
      services:
        edge:
          image: %s
          ports: [80]
          environment: {API: 'api:81'}
          volumes: ['./a.conf:/etc/nginx/%s', './b.conf:/etc/nginx/parts/b.conf']
        web: {image: acme/web}
        api: {image: acme/api}
      """;

  private static Draft read(String image, String path, String text, String part) {
    return Texts.readFirst(
        "compose.yaml", PROJECT.formatted(image, path), "a.conf", text, "b.conf", part);
  }

  private static Draft read(String text) {
    return read("nginx:1.27", "conf.d/a.conf", text, "");
  }

  private static Proxy proxy(Draft draft) {
    return draft.service("edge").proxy;
  }

  private static String routes(Draft draft) {
    return proxy(draft).routes().stream()
        .map(
            one ->
                (one.host() + " " + one.match() + " " + one.path() + " " + one.target()).strip()
                    + (one.passedAs() == null ? "" : " as " + one.passedAs()))
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          location / { proxy_pass http://web; } location ^~ /a/b { grpc_pass api:1; } location =/a { uwsgi_pass web:1; } | EXACT /a web, PREFIX /a/b api, PREFIX / web
          location /a/ { proxy_pass http://api/v2/; } location /b/ { proxy_pass http://api/b/; }                       | PREFIX /a/ api as /v2/, PREFIX /b/ api
          location /a { rewrite ^/a(.*) $1 break; proxy_pass http://api; }                                             | PREFIX /a api as /
          location / { proxy_pass http://web; location /img { root /srv; } }                                           | PREFIX /img null, PREFIX / web
          location / { try_files $uri @app; } location @app { proxy_pass http://web:3000; }                            | PREFIX / web
          location / { try_files $uri /index.php?$args; } location ~ \\.php$ { fastcgi_pass web:9000; }                | PREFIX / web
          location ~ ^/[a]$ { proxy_pass http://api; } location / { proxy_pass http://web; }                           | PREFIX / web, UNKNOWN / api as /
          location ~ ^/(a)$ { proxy_pass http://api; } location / { proxy_pass http://web; }                           | EXACT /a api, PREFIX / web
          set $to web:80; location / { proxy_pass http://$to$request_uri; }                                            | PREFIX / web
          location /hook/q8Zk31xLw0pTTa9 { proxy_pass http://web; }                                                    | PREFIX /hook/id web
          """)
  void findsRoutesInTheOrderOfTheirPrecedence(String locations, String expected) {
    assertThat(routes(read("server { " + locations + " }"))).isEqualTo(expected);
  }

  @Test
  void namesHostsOnlyIfSeveralServersPassRequests() {
    String one =
        """
        server { listen 80; return 301 https://$host$request_uri; }
        server { server_name Shop.example www.shop.example; location / { proxy_pass http://web; } }
        """;

    assertThat(routes(read(one))).isEqualTo("PREFIX / web");
    assertThat(
            routes(read(one + "server { server_name _; location / { proxy_pass http://api; } }")))
        .isEqualTo("shop.example PREFIX / web, default PREFIX / api");
  }

  @Test
  void readsInheritedLimitsWithTheirLines() {
    Draft draft =
        read(
            "nginx:1.27",
            "nginx.conf",
            """
            worker_processes 3;
            events { worker_connections 200; }
            http {
              proxy_read_timeout 5s;
              proxy_connect_timeout 250ms;
              upstream pool { least_conn; server api:1 max_fails=3 fail_timeout=1m; keepalive 8; }
              server {
                location / { include parts/*.conf; proxy_pass http://pool; }
              }
            }
            """,
            """
            proxy_http_version 1.1; proxy_set_header Connection "";
            proxy_read_timeout 1m30s;
            proxy_next_upstream error http_503; proxy_next_upstream_tries 2;
            """);

    Proxy.Route route = proxy(draft).routes().get(0);
    assertThat(settings(proxy(draft).keys())).containsExactly("preset=nginx", "maxConnections=300");
    assertThat(settings(route.keys()))
        .containsExactly(
            "timeout=90s",
            "connectTimeout=250ms",
            "retries={max=1, retryOn=[connect-failure, disconnect], statuses=[503]}",
            "maxFails=3",
            "failTimeout=60s",
            "lbPolicy=least-request",
            "upstreamIdleTimeout=60s");
    assertThat(route.keys().get("timeout").origin()).isEqualTo(Origin.read("b.conf", 2));
    assertThat(route.keys().get("connectTimeout").origin()).isEqualTo(Origin.read("a.conf", 5));
  }

  @ParameterizedTest
  @CsvSource({"nginx:1.29.6, pool, false", "nginx:1.29.7, pool, true", "nginx, web, false"})
  void newVersionsKeepTheConnectionsOfUpstreamBlocks(String image, String host, boolean isKept) {
    String text = "upstream pool { server web; } server { location / { proxy_pass http://%s; } }";
    Proxy proxy = proxy(read(image, "conf.d/a.conf", text.formatted(host), ""));

    assertThat(proxy.routes().get(0).keys().get("upstreamIdleTimeout") != null).isEqualTo(isKept);
    assertThat(proxy.keys().get("maxConnections").value()).isEqualTo(4 * 1024 / 2);
  }

  @Test
  void readsATemplateAndAFileThatADockerfileCopies() {
    String text = "server { location / { proxy_pass http://${API}; } }";
    Draft built =
        Texts.readFirst(
            "compose.yaml", "services: {edge: {build: ./ui, ports: [80]}, api: {image: acme/api}}",
            "ui/Dockerfile", "FROM node AS a\nFROM nginx\nCOPY --chown=1 x.conf /etc/nginx/conf.d/",
            "ui/x.conf", text.replace("${API}", "api"));

    assertThat(routes(read("nginx", "templates/a.conf.template", text, "")))
        .isEqualTo("PREFIX / api");
    assertThat(routes(built)).isEqualTo("PREFIX / api");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          location / { proxy_pass http://$hidden; }                       | Routes by variables
          location ~ hidden { proxy_pass http://api; }                    | regular expressions
          location / { proxy_pass http://hidden.example; }                | hosts that no file describes
          location / { proxy_pass http://api; proxy_read_timeout hidden; } | not valid
          location / { proxy_pass "hidden }                               | cannot be read are left out: a.conf:1
          """)
  void notesWhatItCannotFollowWithoutQuotingIt(String locations, String note) {
    assertThat(read("server { " + locations + " }").notes.toString())
        .contains(note)
        .doesNotContain("hidden");
  }

  @Test
  void aServerOfFilesIsNoProxy() {
    assertThat(proxy(read("server { location / { root /srv; } }"))).isNull();
  }

  @ParameterizedTest
  @CsvSource({"a", "a {", "}", ";", "a b }", "a \"b;", "a_by_lua_block { {}"})
  void rejectsBrokenSyntax(String text) {
    assertThatThrownBy(() -> NginxSyntax.parse("f", 1, text)).isInstanceOf(ImportException.class);
  }

  @Test
  void readsGeneratedTreesBack() {
    Random random = new Random(47);
    for (int i = 0; i < 300; i++) {
      StringBuilder text = new StringBuilder();
      List<Object> expected = generate(random, text, 3);

      assertThat(tree(NginxSyntax.parse("f", 1, text.toString())))
          .as("%s", text)
          .isEqualTo(expected);
    }
  }

  /** Writes directives, and returns the line, the words and the block of each. */
  private static List<Object> generate(Random random, StringBuilder text, int depth) {
    List<String> spaces = List.of(" ", "\t", "\r\n", " # a; 'b {\n");
    List<String> plain = List.of("a", "b#c", "${d}e", "\\.f$", "g\"h", "i}");
    List<String> quoted = List.of("", "a b", ";{}#", "\"'", "\\");
    List<Object> directives = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      long line = 1 + text.chars().filter(c -> c == '\n').count();
      List<String> words = new ArrayList<>();
      for (int j = random.nextInt(4); j >= 0; j--) {
        String quote = List.of("", "", "'", "\"").get(random.nextInt(4));
        List<String> choice = quote.isEmpty() ? plain : quoted;
        String word = choice.get(random.nextInt(choice.size()));
        words.add(word);
        text.append(quote)
            .append(
                quote.isEmpty() ? word : word.replace("\\", "\\\\").replace(quote, "\\" + quote))
            .append(quote)
            .append(spaces.get(random.nextInt(spaces.size())));
      }
      boolean isBlock = depth > 0 && random.nextBoolean();
      text.append(isBlock ? "{" : ";");
      directives.add(List.of(line, words, isBlock ? generate(random, text, depth - 1) : List.of()));
      text.append(isBlock ? "}" : "");
    }
    return directives;
  }

  private static List<Object> tree(List<Directive> directives) {
    List<Object> tree = new ArrayList<>();
    for (Directive one : directives) {
      List<String> words = new ArrayList<>(one.arguments());
      words.add(0, one.name());
      tree.add(List.of((long) one.place().location().line(), words, tree(one.block())));
    }
    return tree;
  }

  @Test
  void boundsFilesThatIncludeThemselvesAndEndlessRoutes() {
    String many = "location /a { proxy_pass http://web; } ".repeat(300);
    Draft draft =
        read(
            "nginx",
            "conf.d/a.conf",
            "server { " + many + " include parts/b.conf; }",
            "include parts/b.conf; include parts/b.conf;");

    assertThat(draft.notes.toString()).contains("first 100,000", "first 200");
  }
}
