package ha.cli.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A table whose columns fit their content. If the page is too narrow, the last column is wrapped or
 * moved below the others. If that is not enough, the columns with the lowest priority are dropped.
 */
public final class Table {
  /** The priority of a column that is never dropped. */
  public static final int KEEP = Integer.MAX_VALUE;

  private static final int BETWEEN = 2;
  private static final int LITTLE = 32;
  private static final int DEEPER = 4;

  private final List<Integer> worth;
  private final List<Row> rows = new ArrayList<>();
  private final Map<Integer, Line.Span> pads = new HashMap<>();

  /** The widest cell of each column so far. */
  private final int[] widths;

  /** Cells and how wide they are. */
  private static final class Row {
    private final Line[] cells;
    private final int[] widths;

    Row(Line[] cells, int[] widths) {
      this.cells = cells;
      this.widths = widths;
    }
  }

  /**
   * An empty table.
   *
   * @param worth the priority of each column; 0 is dropped first, and {@link #KEEP} never
   */
  public Table(Integer... worth) {
    this.worth = List.of(worth);
    this.widths = new int[worth.length];
  }

  /** An empty table whose columns are never dropped. */
  public static Table of(int columns) {
    return new Table(Collections.nCopies(columns, KEEP).toArray(Integer[]::new));
  }

  /** Adds a row; cells that are missing at its end are empty. */
  public Table row(Line... cells) {
    Line[] row = Arrays.copyOf(cells, widths.length);
    Arrays.fill(row, Math.min(cells.length, row.length), row.length, Line.EMPTY);
    int[] width = new int[widths.length];
    for (int column = 0; column < widths.length; column++) {
      width[column] = row[column].width();
      widths[column] = Math.max(widths[column], width[column]);
    }
    rows.add(new Row(row, width));
    return this;
  }

  /** Puts the rows on {@code page}, {@code indent} columns from the left. */
  public void onto(Page page, int indent) {
    List<Integer> kept = fit(page.width() - indent);
    if (kept.isEmpty()) {
      return;
    }
    int[] fixed = kept.stream().limit(kept.size() - 1).mapToInt(c -> c).toArray();
    int last = kept.getLast();
    int before = Arrays.stream(fixed).map(c -> widths[c] + BETWEEN).sum();
    boolean below = page.width() - indent - before < Math.min(LITTLE, widths[last]);
    for (Row row : rows) {
      List<Line.Span> spans = new ArrayList<>(2 * kept.size() + 1);
      pad(spans, indent);
      for (int column : fixed) {
        spans.addAll(row.cells[column].spans());
        pad(spans, widths[column] + BETWEEN - row.widths[column]);
      }
      if (below && fixed.length > 0) {
        page.exactly(new Line(spans));
        under(page, indent + DEEPER, row.cells[last]);
      } else if (indent + before + row.widths[last] <= page.width()) {
        spans.addAll(row.cells[last].spans());
        page.exactly(new Line(spans));
      } else {
        page.add(new Line(spans), Line.of(" ".repeat(indent + before)), row.cells[last]);
      }
    }
  }

  private void pad(List<Line.Span> spans, int width) {
    if (width > 0) {
      spans.add(pads.computeIfAbsent(width, w -> new Line.Span(Tone.PLAIN, " ".repeat(w))));
    }
  }

  private static void under(Page page, int indent, Line cell) {
    if (!cell.isEmpty()) {
      String start = " ".repeat(indent);
      page.add(start, start, cell);
    }
  }

  private List<Integer> fit(int available) {
    List<Integer> kept = new ArrayList<>();
    for (int column = 0; column < worth.size(); column++) {
      if (widths[column] > 0) {
        kept.add(column);
      }
    }
    while (kept.size() > 1 && needed(kept) > available) {
      int least =
          kept.stream().min((a, b) -> Integer.compare(worth.get(a), worth.get(b))).orElseThrow();
      if (worth.get(least) == KEEP) {
        break;
      }
      kept.removeIf(column -> column == least);
    }
    return kept;
  }

  /** The minimum page width. A last column that is always kept can move to its own line. */
  private int needed(List<Integer> columns) {
    int all = columns.stream().mapToInt(c -> widths[c] + BETWEEN).sum() - BETWEEN;
    int last = columns.getLast();
    return worth.get(last) == KEEP ? all - widths[last] - BETWEEN : all;
  }
}
