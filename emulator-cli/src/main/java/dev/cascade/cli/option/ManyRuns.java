package dev.cascade.cli.option;

import dev.cascade.run.batch.Finished;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** Options of commands that run each variant with several seeds. */
public final class ManyRuns extends StudyOptions {
  @Option(
      names = "--seeds",
      paramLabel = "SEEDS",
      converter = Counted.class,
      description = "Seeds for each variant: 10 is 1..10; also 3..8 or 3,5,8. Default: 5.")
  public SeedList seeds = Counted.upTo(5);

  /** Returns the options as command-line text, for the repeat command. */
  public String typed() {
    return mitigations.typed() + " --seeds " + words(seeds.all());
  }

  /** The command that repeats one run of a variant. */
  public String repeat(ScenarioOptions which, Finished<?> run) {
    List<String> settings = new ArrayList<>(which.settings);
    settings.addAll(run.variant().settings());
    ScenarioOptions one = which.with(settings);
    return one.printed(
        "./cascade run %s%s --seed %d".formatted(one.typed(), mitigations.typed(), run.seed()));
  }

  private static String words(List<Long> all) {
    boolean counts =
        LongStream.rangeClosed(1, all.size()).boxed().toList().equals(all) && all.size() > 1;
    return counts
        ? Integer.toString(all.size())
        : String.join(",", all.stream().map(String::valueOf).toList())
            + (all.size() == 1 ? "," : "");
  }

  /** Parses seeds; a single number is a count, not a seed. */
  public static final class Counted implements ITypeConverter<SeedList> {
    @Override
    public SeedList convert(String text) {
      if (!text.matches("[0-9]{1,18}")) {
        return new SeedList.Converter().convert(text.replaceFirst(",$", ""));
      }
      return new SeedList.Converter().convert("1.." + (text.matches("0+") ? "0" : text));
    }

    public static SeedList upTo(int count) {
      return new SeedList(LongStream.rangeClosed(1, count).boxed().toList());
    }
  }
}
