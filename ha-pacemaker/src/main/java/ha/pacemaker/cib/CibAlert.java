package ha.pacemaker.cib;

import ha.model.definition.AttributeSet;
import ha.model.definition.SourcePosition;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An alert agent with one of its recipients, if it has any.
 *
 * @param id the alert's ID, or the recipient's if there are several
 * @param parameters the instance attributes; the recipient's override the alert's
 * @param options the meta attributes, merged in the same way
 * @param selected the names of the elements in {@code select}
 * @param attributes the names in {@code select_attributes}
 * @param ruled true if a set was skipped because it depends on a rule
 */
public record CibAlert(
    String id,
    String path,
    Optional<String> recipient,
    SortedMap<String, String> parameters,
    SortedMap<String, String> options,
    List<String> selected,
    List<String> attributes,
    boolean ruled,
    SourcePosition position) {

  /** All alerts of a CIB. */
  static List<CibAlert> of(XmlElement cib, Supplier<ZoneId> zone) {
    List<CibAlert> all = new ArrayList<>();
    for (XmlElement configuration : cib.all("configuration")) {
      CibReferences references = new CibReferences();
      configuration.walk(references::add);
      CibSets sets =
          new CibSets(
              references, new CibRules(references, new CibDates(zone)), UnaryOperator.identity());
      for (XmlElement alert : configuration.inside("alerts")) {
        List<XmlElement> recipients = alert.all("recipient");
        for (XmlElement to : recipients.isEmpty() ? List.of(alert) : recipients) {
          all.add(one(recipients.size() > 1 ? to.id() : alert.id(), alert, to, sets));
        }
      }
    }
    return all;
  }

  private static CibAlert one(String id, XmlElement alert, XmlElement to, CibSets sets) {
    Function<String, List<AttributeSet>> read =
        kind ->
            Stream.of(to, alert)
                .flatMap(owner ->
                    owner.all(kind).stream()
                        .map(set -> sets.read(set, CibOptionNames::same))
                        .sorted(Comparator.comparing(AttributeSet::priority).reversed()))
                .toList();
    List<AttributeSet> parameters = read.apply("instance_attributes");
    List<AttributeSet> options = read.apply("meta_attributes");
    List<XmlElement> select = alert.inside("select");
    return new CibAlert(
        id,
        alert.attribute("path", ""),
        to.attribute("value"),
        values(parameters),
        values(options),
        select.stream().map(XmlElement::name).toList(),
        select.stream()
            .flatMap(kind -> kind.all("attribute").stream())
            .map(one -> one.required("name"))
            .toList(),
        Stream.concat(parameters.stream(), options.stream())
            .anyMatch(set -> set.rule().isPresent()),
        to.position());
  }

  private static SortedMap<String, String> values(List<AttributeSet> sets) {
    SortedMap<String, String> values = new TreeMap<>();
    sets.stream()
        .filter(set -> set.rule().isEmpty())
        .forEach(set -> set.values().forEach((name, value) -> values.putIfAbsent(name, value)));
    return values;
  }
}
