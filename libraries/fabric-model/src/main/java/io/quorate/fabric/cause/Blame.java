package io.quorate.fabric.cause;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The step at which a run went wrong.
 *
 * @param lead how the sentence about it begins, which says how certain that is
 * @param remark what is wrong with the step, as the end of that sentence; may be empty
 * @param evidence the steps that the remark rests on, the most telling first
 */
record Blame(String lead, CausalStep step, String remark, List<CausalStep> evidence) {

  /** For a step that correct protocols avoid, before the one at which the harm showed. */
  static Blame probable(CausalStep step, String remark, @Nullable CausalStep... evidence) {
    return new Blame(
        "It probably goes wrong at",
        step,
        remark,
        Stream.of(evidence).filter(Objects::nonNull).toList());
  }

  /** The same with further evidence. */
  Blame with(Stream<CausalStep> more) {
    return new Blame(lead, step, remark, Stream.concat(evidence.stream(), more).toList());
  }
}
