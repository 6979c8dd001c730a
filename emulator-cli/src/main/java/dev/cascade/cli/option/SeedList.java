package dev.cascade.cli.option;

import dev.cascade.run.batch.Runner;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Several seeds: {@code 1..20}, {@code 3,5,8}, or both.
 *
 * @param all each once, in the order given
 */
public record SeedList(List<Long> all) {
  /** More than this is a mistyped range. */
  private static final int MAX = 100_000;

  private static final Pattern RANGE = Pattern.compile("(-?\\d{1,18})(?:\\.\\.(-?\\d{1,18}))?");

  public SeedList {
    all = all.stream().distinct().toList();
  }

  /** The seeds as they are typed: a range if they are consecutive, else a list. */
  String typed() {
    long first = all.get(0);
    return all.size() > 2 && all.equals(Runner.seeds(first, all.size()))
        ? first + ".." + all.get(all.size() - 1)
        : String.join(",", all.stream().map(String::valueOf).toList());
  }

  /** Reads them from the command line. */
  static final class Converter implements ITypeConverter<SeedList> {
    @Override
    public SeedList convert(String text) {
      List<Long> seeds = new ArrayList<>();
      for (String part : text.split(",", -1)) {
        Matcher range = RANGE.matcher(part.strip());
        if (!range.matches()) {
          throw new TypeConversionException(
              "The seeds (" + text + ") cannot be read. Maybe 1..20 or 3,5,8?");
        }
        long first = Long.parseLong(range.group(1));
        long last = range.group(2) == null ? first : Long.parseLong(range.group(2));
        if (last < first || last - first >= MAX || seeds.size() + last - first >= MAX) {
          throw new TypeConversionException(
              "The seeds (" + part + ") must be an ascending range of at most " + MAX + " seeds.");
        }
        for (long seed = first; seed <= last; seed++) {
          seeds.add(seed);
        }
      }
      return new SeedList(seeds);
    }
  }
}
