package dev.cascade.models.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.http.Content;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A kubelet follows a redirect only to the pod's own address. */
class PodCallTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          302 | /login?to=a b              | shop 8080 /login?to=a%20b
          301 | ready/                     | shop 8080 /state/ready/
          307 | http://10.1.2.3:9090/ready | 9090 /ready
          308 | http://10.1.2.3            | 80 /
          301 | https://10.1.2.3/state     | 443 /state TLS
          302 | http://shop:8080/login     | stops
          302 | mailto:nobody              | stops
          304 | /login                     | stops
          """)
  void redirectIsFollowedWithinThePod(int status, String location, String expected) {
    PodCall call = new PodCall("10.1.2.3", 8080, "/state/ready", Map.of("host", "shop"), false);
    Content answer = new Content(new TreeMap<>(Map.of("location", location)), "");

    String next =
        call.after(answer.response(status, 0))
            .map(
                one ->
                    "%s %d %s %s"
                        .formatted(
                            one.headers().getOrDefault("host", ""),
                            one.port(),
                            one.path(),
                            one.isTls() ? "TLS" : ""))
            .orElse("stops");

    assertThat(next.strip()).isEqualTo(expected);
  }
}
