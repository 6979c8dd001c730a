package dev.cascade.cli.report;

import dev.cascade.engine.WorkCounts;
import dev.cascade.random.DurationText;
import dev.cascade.run.result.Work;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/** The report's work ledger: one row per outcome and cause, with a bar for its share. */
final class WorkTable {
  private static final int BAR_WIDTH = 160;

  private final Html html;
  private final Work work;
  private final boolean byCpu;

  /** Takes the work section of {@code results.json}. */
  WorkTable(Html html, Work work) {
    this.html = html;
    this.work = work;
    this.byCpu = !work.total().cpu().isZero();
  }

  /** Writes the table. */
  void write() {
    html.open("div", "class", "wide").open("table", "class", "work");
    html.open("thead").open("tr").element("th", "outcome", "scope", "col");
    html.element("th", "purpose", "scope", "col");
    for (String heading : List.of("requests", "messages", "CPU", "share")) {
      html.element("th", heading, "scope", "col", "class", "number");
    }
    html.element("th", byCpu ? "of CPU" : "of messages", "scope", "col");
    html.close("tr").close("thead").open("tbody");
    for (Work.Account account : work.accounts()) {
      String cause = "%s{from=%s}".formatted(account.purpose(), account.from());
      row(account.end(), cause, account.amount());
    }
    row(WorkCounts.UNFINISHED, "", work.unfinished());
    row(WorkCounts.OWN, "", work.own());
    html.close("tbody").open("tfoot").open("tr").element("th", "total", "scope", "row");
    html.open("td").close("td");
    numbers(work.total());
    html.open("td").close("td").close("tr").close("tfoot").close("table").close("div");
  }

  private void row(String end, String cause, Work.Amount amount) {
    html.open("tr").open("th", "scope", "row").text(end);
    html.element("span", meaning(end), "class", "note").close("th").element("td", cause);
    numbers(amount);
    String width = String.format(Locale.ROOT, "%.1f", BAR_WIDTH * share(amount));
    html.open("td").open("svg", "class", "share", "aria-hidden", "true");
    html.open("g", "class", end);
    html.open("rect", "x", "0", "y", "3", "width", width, "height", "10").close("rect");
    html.close("g").close("svg").close("td").close("tr");
  }

  private void numbers(Work.Amount amount) {
    number(Amounts.number(amount.requests()));
    number(Amounts.number(amount.messages()));
    number(byCpu ? DurationText.brief(amount.cpu()) : "-");
    number(Amounts.number(BigDecimal.valueOf(Math.round(1000 * share(amount)), 1)) + " %");
  }

  private void number(String text) {
    html.element("td", text, "class", "number");
  }

  private double share(Work.Amount amount) {
    double total = byCpu ? work.total().cpu().toNanos() : work.total().messages();
    return total == 0 ? 0 : (byCpu ? amount.cpu().toNanos() : amount.messages()) / total;
  }

  private static String meaning(String end) {
    return switch (end) {
      case "answered" -> "the caller still waited";
      case "given-up" -> "the caller had given up";
      case "shed" -> "rejected, or dropped by a full queue";
      case "lost" -> "lost on a link, or with its server";
      case WorkCounts.UNFINISHED -> "may still be answered";
      default -> "not traced to a request: timers, gossip, control, clients, JVM programs";
    };
  }
}
