package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.List;
import java.util.Optional;

/**
 * How well one VM is protected.
 *
 * @param node where it runs; absent if it is stopped
 * @param answers one for each question, in the order of the questions
 */
public record VmVerdict(ResourceId vm, Optional<NodeName> node, List<VerdictAnswer> answers) {
  public VmVerdict {
    answers = List.copyOf(answers);
  }

  public VerdictAnswer answer(VerdictQuestion question) {
    return answers.stream().filter(one -> one.question() == question).findFirst().orElseThrow();
  }
}
