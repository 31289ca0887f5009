package ha.model.yaml.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import ha.model.yaml.syntax.YamlEdit.UnsafeEdit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlEditTest {
  private static final String WRITTEN =
      """
      # Ours.
      cluster: {name: web}
      nodes:
          # the old one
          alice: {links: [10.0.0.1]}   # first floor
          bob:
            links:
              - 10.0.0.2   # second floor

      # What switches them off.
      fence-devices: {a: {agent: ipmi, address: 10.0.9.1}, b: {agent: disk} }
      """;

  @Test
  void anEntryComesBehindTheOthersAndTheirComments() {
    assertThat(YamlEdit.add(WRITTEN, "nodes", "carol", "{links: [10.0.0.3]}"))
        .isEqualTo(
            WRITTEN.replace("second floor\n", "second floor\n    carol: {links: [10.0.0.3]}\n"));
  }

  @Test
  void anEntryGoesIntoTheBraces() {
    assertThat(YamlEdit.add(WRITTEN, "fence-devices", "c", "{agent: disk}"))
        .isEqualTo(WRITTEN.replace("disk} }", "disk}, c: {agent: disk} }"));
  }

  @Test
  void aMappingThatIsMissingIsMade() {
    assertThat(YamlEdit.add("nodes: {a: 1}", "fence-devices", "c", "{agent: disk}"))
        .isEqualTo("nodes: {a: 1}\n\nfence-devices:\n  c: {agent: disk}\n");
    assertThat(YamlEdit.add("x: 1\nnodes:   # none\n", "nodes", "c", "{}"))
        .isEqualTo("x: 1\nnodes:   # none\n  c: {}\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          a:|  x: 1 # one|    # about x|# next|b: 2| => a:|  x: 1 # one|    # about x|  k: v|# next|b: 2|
          a:|  k: old  # why|b: 2 => a:|  k: v  # why|b: 2
          a:|  k:|b: 2 => a:|  k: v|b: 2
          a: {}  # none|b: 2 => a:  # none|  k: v|b: 2
          a: ~|b:|    c: 2 => a:|    k: v|b:|    c: 2
          b: 2 => b: 2||a:|  k: v
          ---|b: 2|...| => ---|b: 2||a:|  k: v|...|
          {"b": 2} => {"b": 2, a: {k: v}}
          {a: {}} => {a: {k: v}}
          a: {|  x: 1 # one|} => a: {|  x: 1, # one|  k: v|}
          a: {|  x: 1, # one|} => a: {|  x: 1, # one|  k: v,|}
          a:|  x: >|    text|b: 2 => a:|  x: >|    text|  k: v|b: 2
          b: 😀😀|a: {x: 1} => b: 😀😀|a: {x: 1, k: v}
          b: &b 1|a:|  x: *b|c: 2 => b: &b 1|a:|  x: *b|  k: v|c: 2
          b: &b {k: 1}|a: *b => b: &b {k: 1}|a: {<<: *b, k: v}
          a: {k: "v"} => a: {k: "v"}
          """)
  void putKeepsTheLayout(String before, String after) throws UnsafeEdit {
    for (String newline : List.of("\n", "\r\n")) {
      assertThat(edit(before.replace("|", newline)).put(List.of("a", "k"), "v").text())
          .isEqualTo(after.replace("|", before.contains("|") ? newline : "\n"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          a:|  # above|  k:|    x: 1 # own|  # next|  y: 2| => a:|  # above|  # next|  y: 2|
          a:|  k: 1 => a:
          a: {k: 1, y: 2} => a: {y: 2}
          a: {y: 2, k: 1} # why => a: {y: 2} # why
          a: {k: 1} => a: {}
          a: {|  y: 2, # why|  k: 1|} => a: {|  y: 2, # why|}
          a: {y: 2, # why|  k: 1} => a: {y: 2, # why|  }
          """)
  void removeKeepsTheOtherLines(String before, String after) throws UnsafeEdit {
    for (String newline : List.of("\n", "\r\n")) {
      assertThat(edit(before.replace("|", newline)).remove(List.of("a", "k")).text())
          .isEqualTo(after.replace("|", newline));
    }
  }

  @Test
  void anEditThatChangesMoreIsRefused() {
    YamlEdit shared = edit("a: &a {with: {x: 1}}\nb: {<<: *a}\nc: [1]\n");

    for (String key : List.of("a", "b", "c")) {
      assertThatExceptionOfType(UnsafeEdit.class)
          .isThrownBy(() -> shared.put(List.of(key, "with", "y"), "2"));
    }
    assertThatExceptionOfType(UnsafeEdit.class).isThrownBy(() -> shared.remove(List.of("a")));
    assertThatExceptionOfType(UnsafeEdit.class)
        .isThrownBy(() -> shared.remove(List.of("b", "with")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "~", "a, b", "x # y", "*a", "a: b", "-v", "{", "a\nb", " a"})
  void anyValueCanBeWritten(String value) throws UnsafeEdit {
    Yaml root = edit("a: {x: 1}").put(List.of("a", "k"), value).root();

    assertThat(root.get("a").orElseThrow().text("k")).contains(value);
  }

  private static YamlEdit edit(String text) {
    return YamlEdit.of(text).orElseThrow();
  }

  @Test
  void aValueIsReplacedInItsPlace() {
    assertThat(YamlEdit.replace(WRITTEN, List.of("fence-devices", "a", "address"), "10.0.9.7"))
        .isEqualTo(WRITTEN.replace("10.0.9.1", "10.0.9.7"));
    assertThat(YamlEdit.replace(WRITTEN, List.of("fence-devices", "x", "address"), "10.0.9.7"))
        .isEqualTo(WRITTEN);
  }
}
