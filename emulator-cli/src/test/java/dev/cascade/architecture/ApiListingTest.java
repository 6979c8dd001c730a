package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Programs that follow the manual still compile. {@code -Dcascade.writeApi} lists it anew. */
class ApiListingTest {
  private static final Path LISTING = Path.of("src/test/resources/api.txt");

  @Test
  void noListedMemberIsGone() throws Exception {
    if (Boolean.getBoolean("cascade.writeApi")) {
      Files.writeString(LISTING, String.join("\n", ApiListing.of(Path.of(".."))) + "\n");
    }
    List<String> listing = Files.readAllLines(LISTING);

    assertThat(listing).contains("node.Env", "run.Emulation", "models.jvm.JvmProgram");
    assertThat(ApiListing.gone(listing))
        .as("Restore these, or see \"Changing the API\" in CONTRIBUTING.md")
        .isEmpty();
  }

  @Test
  void listsWhatAPageShowsAsCodeAndTheTypesThatItLeadsTo() throws Exception {
    String page =
        """
        You may close a `Shop`. Its key `size` is for files.

        ```java
        Shop.named("new Shop(").till().open(); // then close()
        ```
        """;
    ApiListing listing = new ApiListing(ApiListing.codeOfPage(page));

    listing.add(Shop.class);

    assertThat(listing.lines())
        .containsExactly(
            "architecture.ApiListingTest$Shop",
            "  static named(String): ApiListingTest$Shop",
            "  till(): ApiListingTest$Till",
            "architecture.ApiListingTest$Till",
            "  open(): void");
    assertThat(ApiListing.gone(listing.lines())).isEmpty();
  }

  @Test
  void findsAMovedTypeAndAChangedMethod() {
    List<String> listing =
        List.of(
            "run.Env", "  now(): Instant", "architecture.ApiListingTest$Shop", "  size(): long");

    assertThat(ApiListing.gone(listing))
        .containsExactly("run.Env", "architecture.ApiListingTest$Shop: size(): long");
  }

  public record Shop(int size, Till till) {
    public static Shop named(String name) {
      return new Shop(name.length(), () -> {});
    }

    public void close() {}
  }

  public interface Till {
    void open();
  }
}
