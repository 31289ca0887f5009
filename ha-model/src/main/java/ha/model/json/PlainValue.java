package ha.model.json;

import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.Term;
import ha.model.message.Code;
import java.util.List;
import java.util.function.Function;

/** A wrapper type that is serialized as its single string or number. */
record PlainValue<T, V>(Class<T> type, Function<T, V> write, Function<V, T> read) {
  static final List<PlainValue<?, String>> TEXTS =
      List.of(
          new PlainValue<>(NodeName.class, NodeName::value, NodeName::new),
          new PlainValue<>(ResourceId.class, ResourceId::value, ResourceId::new),
          new PlainValue<>(DeviceId.class, DeviceId::value, DeviceId::new),
          new PlainValue<>(Code.class, Code::value, Code::new),
          new PlainValue<Score, String>(Score.class, Score::toString, Score::parse),
          new PlainValue<>(JsonText.class, JsonText::text, JsonText::written));

  static final List<PlainValue<?, Long>> NUMBERS =
      List.of(
          new PlainValue<>(Term.class, Term::number, Term::new),
          new PlainValue<>(Incarnation.class, Incarnation::number, Incarnation::new),
          new PlainValue<>(MonoTime.class, MonoTime::nanos, MonoTime::new));

  /** Unwraps an instance of {@link #type}. */
  V written(Object value) {
    return write.apply(type.cast(value));
  }
}
